/** The `event` command, which sends an event by its business key. */
import { plainValues } from '../../client/codec/plain-value-guard.ts'
import { defineEvent } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import { defined, durationFlag } from '../input/arguments.ts'
import { readJson, requireUtf8Arguments } from '../input/job-input.ts'
import { revive } from '../input/json.ts'

export const eventCommand: Command = {
  name: 'event',
  usage: 'event NAME KEY [JSON] [--keep 7d]  (JSON - reads standard input, @FILE a file)',
  summary: 'send an event to the jobs that wait for its key',
  options: { keep: { type: 'string', meaning: 'how long the event is retained for later jobs (default 7d)' } },
  words: [2, 3],
  async run(context) {
    const [name = '', key = '', json] = context.words
    requireUtf8Arguments(context)
    const event = defineEvent(name, defined({ keep: durationFlag(context.flags, 'keep') }))
    const value = json === undefined ? null : revive(await readJson(context, json, 'JSON'))
    const sent = await withStore(context, async (store) => {
      if (value !== null) await plainValues(store).checkEvent()
      return store.sendEvent(event, key, value)
    })
    const outcome = sent.deduplicated ? 'already sent, so the first value remains' : 'sent'
    context.output.result({ ...sent, name, key }, `${outcome}: ${sent.id}`)
  },
}
