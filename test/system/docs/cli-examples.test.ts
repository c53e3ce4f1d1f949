/** Runs each example against the build under test. It must exit with 0 and print the expected output. */
import { join } from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { startNode, temporaryFolder } from '../../support/cli.ts'
import { installExamples } from '../../support/examples.ts'
import { freePort } from '../../support/servers/free-port.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'

const project = temporaryFolder()

beforeAll(() => installExamples(project))

describe('examples', () => {
  it.each<[string, RegExp[]]>([
    ['quickstart.mjs', [/failed once, then: hello Ada/, /completed at attempt 2 of/, /1 completed/]],
    ['threads.mjs', [/primes below 2,000,000: 148,933/, /PANIC/, /TIMEOUT/]],
    ['embed-batches.mjs', [/failed alone/, /255 of 256 texts in batches of up to 64/, /query: How to reset/]],
    ['idempotent-effects.mjs', [/5 runs/, /1 payment/]],
    [
      'nightly-report.mjs',
      [/(\d+) runs for \1 ticks/, /next reports: \S+T0[12]:00:00/, /manual run: the report for sales of 20/],
    ],
    ['inspector.mjs', [/Linus has it at attempt 2/, /each job is an actor/]],
    [
      'order-events.mjs',
      [/2 consumers have billed 79 of 80 events/, /after the replay: 80/, /7 of the 7/, /mail has read 80 events/],
    ],
    [
      'shop-import.mjs',
      [
        /killed in page:shoes/,
        /list .*1×\n.*bags .*1×\n.*coats .*3×\n.*hats .*1×\n.*shoes .*2×\n.*socks .*1×\n20 products/,
      ],
    ],
    ['tenant-api-client.mjs', [/acme: 12 synced, [1-9]\d* rejected/, /globex: 4 synced, 0 rejected/, /16 of 16 jobs/]],
    ['accounts.mjs', [/transfers: accepted, declined/, /checking has 30/, /savings has 70/]],
    ['ordered-orders.mjs', [/was killed in the middle/, /8 of 8 customers in order/]],
  ])('%s', async (name, patterns) => {
    // Only this example gets an argument, because others would read it as a worker name.
    const args = name === 'inspector.mjs' ? ['--no-browser'] : []
    const { code, stdout, stderr } = await startNode([join('examples', name), ...args], {
      cwd: project,
      env: { PORT: String(await freePort()) },
    }).ended
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    for (const text of patterns) expect(stdout).toMatch(text)
  })

  it('approval.mjs', async () => {
    const env = { PORT: String(await freePort()) }
    const { child, said, ended } = startNode([join('examples', 'approval.mjs')], { cwd: project, env })
    onTestFinished(() => void child.kill())
    let mail = ''
    child.stdout?.on('data', (text: string) => (mail += text))
    await said('\n')
    const [link = ''] = /http:\S+/.exec(mail) ?? []
    expect(await (await fetch(link)).text()).toContain('<form method="post">')
    const form = { method: 'POST', body: new URLSearchParams({ by: 'Ada', decision: 'approve' }) }
    expect((await fetch(`${link}0`, form)).status).toBe(404)
    expect(await (await fetch(link, form)).text()).toContain('Thank you')
    const stdout = expect.stringMatching(/^mail .*\nthe bank pays 420 .*\napproved by Ada\n$/)
    expect(await ended).toMatchObject({ code: 0, stderr: '', stdout })
  })

  it('redis-workers.mjs', async () => {
    const server = await RedisServer.start({ appendOnly: true })
    try {
      const env = { REDIS_URL: server.url }
      const child = startNode([join('examples', 'redis-workers.mjs')], { cwd: project, env })
      const { code, stdout, stderr } = await child.ended
      expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
      for (const text of [/durability 'everysec'/, /was killed/, /300 of 300 completed/]) expect(stdout).toMatch(text)
    } finally {
      await server.stop()
    }
  })
})
