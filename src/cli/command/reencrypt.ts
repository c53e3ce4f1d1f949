/** The `reencrypt` command, which is the last step before an encryption key is removed. */
import { type Command, withStore } from '../command.ts'

export const reencryptCommand: Command = {
  name: 'reencrypt',
  usage: 'reencrypt KEY_ID [--dry-run]',
  summary: 'encrypt the values of an old key with the current key; exit with 1 if any remain',
  words: [1, 1],
  options: { 'dry-run': { type: 'boolean', meaning: 'only count the values that use the key' } },
  async run(context) {
    const { flags, output, words } = context
    const [keyId = ''] = words
    const dryRun = flags['dry-run'] === true
    const result = await withStore(context, async (store) => ({
      namespace: store.namespace,
      ...(await store.reencrypt(keyId, { dryRun })),
    }))
    const { namespace, reencrypted, remaining, unreadable } = result
    output.result(result, () => {
      output.line(`key '${keyId}' in namespace '${namespace}': ${reencrypted} re-encrypted, ${remaining} remaining`)
      for (const location of unreadable) output.line(`the key is wrong, or the value is damaged: ${location}`)
      if (remaining > 0 && unreadable.length === 0 && !dryRun)
        output.line('a process still writes with this key; make the new key current there, and run the command again')
    })
    return remaining === 0 ? 0 : 1
  },
}
