/** The events that `holdfast inspect` sends to the inspector's page. */
import { join } from 'node:path'
import { connect, defineJob, handle } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { startCli, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'

const url = `sqlite:${join(temporaryFolder(), 'jobs.db')}`

it("masks the passwords in a job's error, and keeps the rest of it", async () => {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const sync = defineJob('sync')
  const message = 'postgres://app:hunter2@db/shop is down\nsee "https://status.test/?token=hunter2"'
  const job = await hf.enqueue(sync, null, { maxAttempts: 1 })
  await hf.worker({ handlers: [handle(sync, () => Promise.reject(new Error(message)))] })
  await expect(job.result()).rejects.toThrow('postgres://***@db/shop is down')

  const { child } = startCli(['inspect', job.id, '--url', url, '--json', '--inspector', 'http://127.0.0.1'])
  onTestFinished(() => void child.kill('SIGKILL'))
  const printed = await new Promise<string>((resolve) => child.stdout?.once('data', resolve))
  const { body } = await fetch(JSON.parse(printed).url.replace('/?', '/events?'))
  let events = ''
  for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    events += text
    if (/"value":"dlq".*\n\n/.test(events)) break
  }
  expect(events).not.toContain('hunter2')
  expect(events).toContain(JSON.stringify('postgres://***@db/shop is down\nsee "https://status.test/?token=***"'))
})
