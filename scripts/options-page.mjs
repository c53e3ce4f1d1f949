// docs/options.md: what the calls of the API take and give, read from the interfaces in src/ and their comments, so that it says what they say.
import { readFileSync } from 'node:fs'

const source = (file) => readFileSync(new URL(`../src/${file}`, import.meta.url), 'utf8')

/** In the order of the page: heading, what it is for, and where its members are. */
const SECTIONS = [
  ['`connect(url, options)`', 'client/connect-options.ts', 'ConnectOptions'],
  ['`defineJob(type, options)`', 'definitions/job-definition.ts', 'ContractOptions'],
  ['`defineJob`, for jobs of a topic', 'definitions/topic.ts', 'TopicContract'],
  ['`inThread(contract, module, options)`', 'definitions/isolation.ts', 'IsolationOptions'],
  ['`enqueue(job, input, options)`', 'definitions/job-definition.ts', 'EnqueueOptions'],
  ['`enqueue`, for a job of a topic', 'definitions/topic.ts', 'TopicChoice'],
  ['`enqueue`, for a job that waits for others', 'definitions/dependencies.ts', 'AfterChoice'],
  ['`worker(options)`, `runUntilEmpty(options)`', 'worker/worker.ts', 'WorkerOptions'],
  ['`worker.stop(options)`, `close(options)`', 'worker/worker.ts', 'StopOptions'],
  ['A worker', 'worker/worker.ts', 'Worker'],
  ['`worker.on(event, listener)`', 'worker/worker-events.ts', 'WorkerEvents'],
  ['What most events tell', 'core/telemetry.ts', 'JobEventFields'],
  ['What `progress` tells', 'worker/worker-events.ts', 'ProgressEventFields'],
  ['What `slotLost` and `slotRecovered` tell', 'worker/worker-events.ts', 'SlotEventFields'],
  ['`ctx`, the second argument of a handler', 'definitions/job-definition.ts', 'JobContext'],
  ['`ctx`: steps', 'definitions/step.ts', 'StepContext'],
  ['`ctx.step(name, run, options)`', 'definitions/step.ts', 'StepOptions'],
  ['What the function of a step is told', 'definitions/step.ts', 'StepInfo'],
  ['`ctx.waitFor(name, options)`', 'definitions/step.ts', 'WaitForOptions'],
  ['A job in `ctx.parents()`', 'definitions/dependencies.ts', 'ParentJob'],
  ['A job that was enqueued', 'client/jobs/job-handle.ts', 'JobHandle'],
  ['A client', 'client/client.ts', 'Holdfast'],
  ['A client: topics', 'client/topics/topic-operations.ts', 'TopicClient'],
  ['A client: steps', 'client/steps/step-operations.ts', 'StepClient'],
  ['`signal(id, name, value, options)`', 'client/steps/step-operations.ts', 'SignalOptions'],
  ['A step in `steps()`', 'definitions/step.ts', 'StepRecord'],
  ['A client: streams', 'client/streams/stream-client.ts', 'StreamClient'],
  ['`stream(name, options)`', 'definitions/stream.ts', 'StreamOptions'],
  ['A stream', 'client/streams/stream-client.ts', 'EventStream'],
  ['`publish(type, value, options)`', 'definitions/stream.ts', 'PublishOptions'],
  ['`read(options)`', 'client/streams/stream-client.ts', 'ReadOptions'],
  ['`consume(group, handler, options)`', 'definitions/consumer.ts', 'ConsumeOptions'],
  ['`ctx`, the second argument of the handler of a consumer', 'definitions/consumer.ts', 'ConsumeContext'],
  ['A consumer', 'worker/consumer.ts', 'Consumer'],
  ['`consumer.on(event, listener)`', 'worker/consumer-events.ts', 'ConsumerEvents'],
  ['What `failed` and `stopped` of a consumer tell', 'actors/streams/batch-run.ts', 'BatchFailure'],
  ['`prune(options)`', 'client/streams/stream-client.ts', 'PruneOptions'],
  ['A partition in `groups()`', 'client/streams/stream-groups.ts', 'GroupPartition'],
  ['A client: metrics', 'client/metrics-client.ts', 'MetricsClient'],
  ['A client: the dashboard', 'dashboard/server/dashboard.ts', 'DashboardClient'],
  ['`dashboard(options)`', 'dashboard/server/options.ts', 'DashboardOptions'],
  ['Somebody, as `authorize` of `dashboard` may say', 'dashboard/server/options.ts', 'DashboardPerson'],
  ['A client: schedules', 'client/schedules/schedule-client.ts', 'ScheduleClient'],
  ['`schedule(id, job, input, options)`, beside the options of `enqueue`', 'schedules/options.ts', 'ScheduleOptions'],
  ['A schedule in `schedules()`', 'client/schedules/schedule-info.ts', 'ScheduleInfo'],
  ['`result(options)`', 'client/jobs/job-handle.ts', 'ResultOptions'],
  ['`list(options)`', 'definitions/job-requests.ts', 'ListOptions'],
  ['`logs(id, options)`', 'client/jobs/job-logs.ts', 'LogOptions'],
  ['`replay(id, options)`', 'definitions/job-requests.ts', 'ReplayOptions'],
  ['`purge(queue, options)`', 'client/jobs/removal.ts', 'PurgeOptions'],
  ['`failHead(topic, partition, options)`', 'client/topics/topic-operations.ts', 'FailHeadOptions'],
  ['A partition in `topics()`', 'client/topics/topic-operations.ts', 'PartitionInfo'],
  ['`pause(queue, options)`', 'definitions/queue-policy.ts', 'PauseOptions'],
  ['`setPolicy(queue, policy)`', 'definitions/queue-policy.ts', 'QueuePolicyOptions'],
  ['`connect`: `feed`', 'definitions/feed.ts', 'FeedOptions'],
  ['`connect`: `retention`, and each of its `queues`', 'definitions/retention.ts', 'QueueRetentionOptions'],
  ['`health(options)`', 'client/store-operations.ts', 'HealthOptions'],
]

const MEMBER = /^ {2}(?:readonly )?(?:async )?(?:get )?(\w+)(\??)(?:<.*?>)?([(:].*)$/

/** The members of an interface or class: a name once, its first signature, and what the comment above it says. */
function membersOf(file, name) {
  const text = source(file)
  const start = text.search(new RegExp(`^export (?:interface|class) ${name}\\b`, 'm'))
  if (start === -1) throw new Error(`src/${file} has no ${name}`)
  const lines = text.slice(start, text.indexOf('\n}', start)).split('\n').slice(1)
  const members = new Map()
  let comment = ''
  for (const line of lines) {
    const words = /^ {2}(?:\/\*\*| \*(?!\/))\s?(.*?)\s*(?:\*\/)?$/.exec(line)
    const member = MEMBER.exec(line)
    if (/^ {3}\*\/$/.test(line)) continue
    if (words !== null) comment = `${comment} ${words[1]}`.trim()
    else if (member !== null && !/^(?:constructor|private)$/.test(member[1])) {
      const [, key, optional, rest] = member
      if (!members.has(key)) members.set(key, { optional: optional === '?', rest, comment })
      comment = ''
    } else if (/^ {2}[}#p]/.test(line)) comment = ''
  }
  return members
}

const cell = (text) => text.replaceAll('|', '\\|')

function typeOf(rest) {
  if (rest.startsWith('(')) return 'call'
  const type = rest.slice(1).trim().replace(/[,{]$/, '').trim()
  return type === '' ? 'object' : `\`${type.replaceAll('readonly ', '')}\``
}

function table(file, name) {
  const rows = [...membersOf(file, name)].map(
    ([key, { optional, rest, comment }]) =>
      `| \`${key}${optional ? '?' : ''}\` | ${cell(typeOf(rest))} | ${cell(comment)} |`,
  )
  return `| name | type | meaning |\n|---|---|---|\n${rows.join('\n')}`
}

export const optionsPage = () => `# Options

Made from the interfaces in \`src/\` and their comments by \`node scripts/generate-docs.mjs\`; a test fails when this page is out of date.
The same comments are in the types of the package, where an editor shows them.

A \`Duration\` is a number of milliseconds, or text as people write it (\`250ms\`, \`30s\`, \`5 minutes\`, \`1h30m\`, \`2 days\`, \`1w\`) or as ISO 8601 has it
(\`PT5M\`); months and years have no fixed length and are refused. \`parseDuration(text)\` gives the milliseconds for settings of your own.
An \`Instant\` is a \`Date\`, an ISO string with a zone, epoch milliseconds, or epoch seconds of 2001 and later (as a token's \`exp\`). A
\`LibraryInstant\` is one of Temporal, Luxon, Day.js or Moment, taken as it is; their durations are taken as their ISO text. An option that there is not is refused by name.

Retry policies: \`retry.exponential({ attempts, base, cap, jitter })\` (the default: 7 attempts, 2 s doubling up to 15 min, ± 20 %),
\`retry.fixed(attempts, delay)\`, \`retry.immediate(attempts)\`, \`retry.none()\`, or a function \`(failure, context) => policy\` in a contract or worker.
\`attempts\` counts all runs, the first too. A handler that throws \`new PermanentError(message)\` is not tried again, one that throws
\`new RetryAfter(delay)\` is tried again after that delay, whatever its policy says of delays: a duration, a Date, or a \`Retry-After\` header as it came.

${SECTIONS.map(([title, file, name]) => `## ${title}\n\n${table(file, name)}`).join('\n\n')}
`
