/** `holdfast watch`, and sub-jobs in `job` and `steps`. */
import { join } from 'node:path'
import { connect, defineJob, handle } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { dispatch } from '#dist/src/cli/dispatch.js'
import { runInProcess, startCli, temporaryFolder } from '../../support/cli.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { runRedraft, runTalk, runVideo, startTalk } from '../../support/pipeline.ts'
import { requirePosix } from '../../support/platform.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()

async function open(url = 'memory:watch') {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  return { hf, holdfast: (...args: string[]) => runInProcess(args, { HOLDFAST_URL: url }) }
}

describe('watch', () => {
  it('joins strings, prints other values as lines, and announces a new attempt', async () => {
    const { hf, holdfast } = await open()
    const id = await runTalk(hf, ['Hel'], ['He', 'llo', { done: 1 }, 2, '\u001b[1m\r'])
    expect(await holdfast('watch', id)).toEqual({
      code: 0,
      stdout: 'Hel\nHello\n{"done":1}\n2\n\u001b[1m\r',
      stderr: 'holdfast: attempt 2 has started\n',
    })
  })

  it('announces a withdrawal on stderr, and keeps it out of the JSON lines', async () => {
    const { hf, holdfast } = await open()
    const id = await runRedraft(hf)
    const stderr = expect.stringContaining('the step "draft" did not finish, and has withdrawn its values')
    expect(await holdfast('watch', id)).toEqual({ code: 0, stdout: 'Wrong\nRight', stderr })
    const lines = (await holdfast('watch', id, '--json')).stdout.trimEnd().split('\n')
    expect(lines.map((line) => JSON.parse(line).value)).toEqual(['Wrong', 'Right'])
  })

  it('prints one JSON object per line, and continues after a cursor', async () => {
    const { hf, holdfast } = await open()
    const id = await runTalk(hf, ['a\n', { queue: 'q' }, 'c'])
    const lines = (await holdfast('watch', id, '--json')).stdout.trimEnd().split('\n')
    const entries = lines.map((line) => JSON.parse(line))
    expect(entries).toEqual(
      ['a\n', { queue: 'q' }, 'c'].map((value) => ({ value, attempt: 1, cursor: expect.any(String) })),
    )
    expect((await holdfast('watch', id, '--after', entries[1].cursor)).stdout).toBe('c')
    expect(await holdfast('watch', id, '--after', 'nonsense')).toMatchObject({ code: 2, stdout: '' })
  })

  it('exits with 1 if the job did not complete, and with 2 if it does not exist', async () => {
    const { hf, holdfast } = await open()
    const dead = await holdfast('watch', await runTalk(hf, [], ['x'], []))
    expect(dead).toMatchObject({ code: 1, stdout: 'x', stderr: expect.stringContaining('dead-lettered: the model') })
    const { id } = await hf.enqueue('idle', null)
    await hf.cancel(id)
    expect(await holdfast('watch', id)).toEqual({ code: 1, stdout: '', stderr: 'holdfast: the job was cancelled\n' })
    await hf.remove(id)
    expect(await holdfast('watch', id)).toMatchObject({ code: 2, stderr: expect.stringContaining('JOB_NOT_FOUND') })
  })

  it('sends no control characters to a terminal, even if a sequence spans values', async () => {
    const { hf } = await open()
    const id = await runTalk(hf, ['a\u001b[31m\tb\n', '\u001b', '[2J\r\u202e\u009b', '\ud83d', '\ude00'])
    let printed = ''
    const terminal = { isTTY: true, write: (text: string) => (printed += text) }
    await dispatch(['watch', id], { env: { HOLDFAST_URL: 'memory:watch' }, stdout: terminal, stderr: terminal })
    expect(printed).toBe('a\tb\n[2J😀\n')
  })

  it('follows a job of another process, and stops quietly on Ctrl-C or a closed pipe', async () => {
    requirePosix('signals')
    const url = `sqlite:${join(folder, 'watch.db')}`
    const { hf } = await open(url)
    const { id, finish } = await startTalk(hf, 'first ')
    const start = () => startCli(['watch', id, '--url', url])
    const [patient, interrupted, piped] = [start(), start(), start()]
    await Promise.all([patient, interrupted, piped].map(({ said }) => said('first')))
    interrupted.child.kill('SIGINT')
    expect(await interrupted.ended).toMatchObject({ code: 130, stderr: expect.stringContaining('pass --after 1') })
    piped.child.stdout?.destroy()
    finish('last')
    expect(await patient.ended).toMatchObject({ code: 0, stdout: 'first last', stderr: '' })
    expect(await piped.ended).toMatchObject({ code: 0, stderr: '' })
  })
})

it('shows sub-jobs in the job tree and the steps, and names the caller of a sub-job', async () => {
  const { hf, holdfast } = await open()
  const id = await runVideo(hf, { segments: 12, broken: 0 })
  const [[probe = ''] = [], encodes = []] = (await hf.subJobs(id)).map(({ ids }) => ids)
  const upload = (await hf.subJobs(encodes[0] ?? ''))[0]?.ids[0]
  expect((await holdfast('job', id, '--graph')).stdout.trimEnd().split('\n')).toEqual([
    `${id}  video  dlq`,
    `├─ step 'inspect' invokes 1 × probe`,
    `│  └─ ${probe}  probe  completed`,
    `└─ step 'split' invokes 12 × encode`,
    `   ├─ ${encodes[0]}  encode  dlq`,
    `   │  └─ step 'store' invokes 1 × upload`,
    `   │     └─ ${upload}  upload  dlq`,
    ...encodes.slice(1, 10).map((each) => `   ├─ ${each}  encode  completed`),
    '   └─ and 2 more',
  ])
  expect((await holdfast('job', probe, '--graph')).stdout).toContain(`invoked by ${id}  video  dlq\n`)
  expect((await holdfast('job', probe)).stdout).toMatch(new RegExp(`^invoked by +${id}$`, 'm'))
  expect((await holdfast('steps', id)).stdout).toMatch(/inspect +done .*░ +1 × probe: "h264"/)
})

it('says that a suspended caller waits for its sub-jobs', async () => {
  const { hf, holdfast } = await open('memory:caller')
  const [caller, unhandled] = [defineJob<null>('caller'), defineJob<null>('unhandled', { queue: 'elsewhere' })]
  await hf.worker({ handlers: [handle(caller, (_input, ctx) => ctx.invoke('ask', unhandled, null))] })
  const { id } = await hf.enqueue(caller, null)
  await expectEventually(async () => (await hf.get(id))?.state).toBe('scheduled')
  const { stdout } = await holdfast('steps', id)
  expect(stdout).toMatch(/ask +waiting .* 1 × unhandled\nWaiting for the sub-jobs of 'ask' since [^\n]+\n$/)
})
