/** Tests `--blobs`, and the `doctor` check of the blob store. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { connect } from 'holdfast'
import { type BlobStore, fileBlobs } from 'holdfast/blobs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { checkBlobs } from '#dist/src/cli/doctor/blobs.js'
import { keysOf } from '../../support/blobs/contract.suite.ts'
import { cliOnFile, runCli, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'
import { DIST } from '../bundle/bundle.ts'

const folder = temporaryFolder()
const blobs = fileBlobs(join(folder, 'blobs'))
const app = join(folder, 'app.mjs')
writeFileSync(
  app,
  `import { defineJob, handle } from ${JSON.stringify(pathToFileURL(join(DIST, 'src/index.js')))}
  import { fileBlobs } from ${JSON.stringify(pathToFileURL(join(DIST, 'src/integrations/blobs/blobs.js')))}
  export const blobs = fileBlobs(new URL('blobs', import.meta.url))
  export default [handle(defineJob('shout'), (text) => text.toUpperCase())]`,
)

it('enqueue, work and maintain use the blob store of --blobs or HOLDFAST_BLOBS', async () => {
  const { url, json } = await cliOnFile(join(folder, 'work.db'))
  const { id } = await json('enqueue', 'shout', JSON.stringify('a'.repeat(300_000)), '--blobs', app)
  const { code, stderr } = await runCli(['work', app, '--until-empty', '--url', url], { env: { HOLDFAST_BLOBS: app } })
  expect(code, stderr).toBe(0)
  await json('maintain', '--blobs', app)
  const keys = await keysOf(blobs, 'default/')
  expect(keys.filter((key) => key.includes('/values/'))).toHaveLength(2)
  expect(keys).toContainEqual(expect.stringContaining('/sweeps/'))
  const hf = await connect(url, { blobs, logger: silent })
  onTestFinished(() => hf.close())
  expect((await hf.get(id))?.output).toBe('A'.repeat(300_000))
})

it('asks for --blobs before it replaces an input that it cannot read', async () => {
  const { run, json } = await cliOnFile(join(folder, 'replay.db'))
  const namespace = ['--namespace', 'replay']
  const { id } = await json('enqueue', 'shout', JSON.stringify('a'.repeat(300_000)), '--blobs', app, ...namespace)
  await json('cancel', id, ...namespace)
  expect((await run('replay', id, '--input', '1', ...namespace)).stderr).toContain('pass --blobs MODULE')
})

it.each([
  ['unnamed.mjs', 'export default {}', 'expected `export const blobs ='],
  ['path.cjs', "module.exports = { blobs: 'folder' }", 'put(), get(), delete() and list()'],
])('rejects the module %s', async (name, source, message) => {
  const { run } = await cliOnFile(join(folder, 'invalid.db'))
  writeFileSync(join(folder, name), source)
  const result = await run('jobs', '--blobs', join(folder, name))
  expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
})

it('doctor checks the blob store only if it has one, and removes its test blob', async () => {
  const { text } = await cliOnFile(join(folder, 'doctor.db'))
  expect(await text('doctor')).not.toContain('blob')
  expect(await text('doctor', '--blobs', app)).toMatch(/^ok +blob store +a test blob was written/m)
  expect(await keysOf(blobs, 'holdfast-doctor/')).toEqual([])
})

it.each<[string, (store: BlobStore) => Partial<BlobStore>]>([
  ['write', () => fileBlobs(app)],
  ['read', (store) => ({ put: (key, bytes) => store.put(key, Buffer.from(String(bytes))) })],
  ['list', (store) => ({ list: () => store.list('other/') })],
  ['delete', () => ({ delete: () => Promise.reject(new Error('denied')) })],
  ['confirm the deletion of', () => ({ delete: async () => {} })],
])('doctor reports a blob store that cannot %s a blob', async (action, fault) => {
  const store = fileBlobs(join(folder, action))
  const check = await checkBlobs({ ...store, ...fault(store) })
  expect(check).toMatchObject({ status: 'wrong', found: expect.stringContaining(`could not ${action} a test blob`) })
})

it('doctor reports a blob store that never responds', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const hang = () => new Promise<never>(() => {})
  const check = checkBlobs({ ...blobs, put: hang, delete: hang })
  await vi.runAllTimersAsync()
  expect((await check).found).toBe('could not write a test blob: no response within 10000 ms')
})
