// Generates docs/reference/api.md from the public interfaces in src/ and their JSDoc, so that the page always matches the code.
import { readFileSync } from 'node:fs'

const source = (file) => readFileSync(new URL(`../src/${file}`, import.meta.url), 'utf8')

/** The sections in page order: heading, source file and interface name. */
const SECTIONS = [
  ['`connect(url, options)`', 'client/connect-options.ts', 'ConnectOptions'],
  ['`defineJob(type, options)`', 'definitions/job-definition.ts', 'ContractOptions'],
  ['`defineJob`: topic options', 'definitions/topic.ts', 'TopicContract'],
  ['`inThread(job, module, options)`', 'definitions/isolation.ts', 'IsolationOptions'],
  ['`enqueue(job, input, options)`', 'definitions/job-definition.ts', 'EnqueueOptions'],
  ['`enqueue`: topic options', 'definitions/topic.ts', 'TopicChoice'],
  ['`enqueue`: dependency options', 'definitions/dependencies.ts', 'AfterChoice'],
  ['`worker(options)`, `runUntilEmpty(options)`', 'worker/worker.ts', 'WorkerOptions'],
  ['`worker.stop(options)`, `close(options)`', 'worker/worker.ts', 'StopOptions'],
  ['Worker', 'worker/worker.ts', 'Worker'],
  ['`worker.on(event, listener)`', 'worker/worker-events.ts', 'WorkerEvents'],
  ['Fields of job events', 'core/telemetry.ts', 'JobEventFields'],
  ['Fields of the `progress` event', 'worker/worker-events.ts', 'ProgressEventFields'],
  ['Fields of the `slotLost` and `slotRecovered` events', 'worker/worker-events.ts', 'SlotEventFields'],
  ['Handler context (`ctx`)', 'definitions/job-definition.ts', 'JobContext'],
  ['`ctx`: steps', 'definitions/step.ts', 'StepContext'],
  ['`ctx.step(name, run, options)`', 'definitions/step.ts', 'StepOptions'],
  ['Argument of a step function', 'definitions/step.ts', 'StepInfo'],
  ['`ctx.waitFor(name, options)`', 'definitions/step.ts', 'WaitForOptions'],
  ['Entries of `ctx.parents()`', 'definitions/dependencies.ts', 'ParentJob'],
  ['Job handle', 'client/jobs/job-handle.ts', 'JobHandle'],
  ['Client', 'client/client.ts', 'Holdfast'],
  ['Client: topics', 'client/topics/topic-operations.ts', 'TopicClient'],
  ['Client: steps', 'client/steps/step-operations.ts', 'StepClient'],
  ['`signal(id, name, value, options)`', 'client/steps/step-operations.ts', 'SignalOptions'],
  ['Entries of `steps()`', 'definitions/step.ts', 'StepRecord'],
  ['Client: streams', 'client/streams/stream-client.ts', 'StreamClient'],
  ['`stream(name, options)`', 'definitions/stream.ts', 'StreamOptions'],
  ['Stream', 'client/streams/stream-client.ts', 'EventStream'],
  ['`publish(type, value, options)`', 'definitions/stream.ts', 'PublishOptions'],
  ['`read(options)`', 'client/streams/stream-client.ts', 'ReadOptions'],
  ['`consume(group, handler, options)`', 'definitions/consumer.ts', 'ConsumeOptions'],
  ['Consumer handler context (`ctx`)', 'definitions/consumer.ts', 'ConsumeContext'],
  ['Consumer', 'worker/consumer.ts', 'Consumer'],
  ['`consumer.on(event, listener)`', 'worker/consumer-events.ts', 'ConsumerEvents'],
  ['Fields of the consumer events `failed` and `stopped`', 'actors/streams/batch-run.ts', 'BatchFailure'],
  ['`prune(options)`', 'client/streams/stream-client.ts', 'PruneOptions'],
  ['Partitions in `groups()`', 'definitions/stream.ts', 'GroupPartition'],
  ['Client: metrics', 'client/metrics-client.ts', 'MetricsClient'],
  ['Client: dashboard', 'dashboard/server/dashboard.ts', 'DashboardClient'],
  ['`dashboard(options)`', 'dashboard/server/options.ts', 'DashboardOptions'],
  ['Dashboard user, as returned by `authorize`', 'dashboard/server/options.ts', 'DashboardPerson'],
  ['Client: schedules', 'client/schedules/schedule-client.ts', 'ScheduleClient'],
  [
    '`schedule(id, job, input, options)`, in addition to the `enqueue` options',
    'schedules/options.ts',
    'ScheduleOptions',
  ],
  ['Entries of `schedules()`', 'schedules/schedule-info.ts', 'ScheduleInfo'],
  ['`result(options)`', 'client/jobs/job-handle.ts', 'ResultOptions'],
  ['`list(options)`', 'definitions/job-requests.ts', 'ListOptions'],
  ['`logs(id, options)`', 'client/jobs/job-logs.ts', 'LogOptions'],
  ['`replay(id, options)`', 'definitions/job-requests.ts', 'ReplayOptions'],
  ['`purge(queue, options)`', 'client/jobs/removal.ts', 'PurgeOptions'],
  ['`failHead(topic, partition, options)`', 'client/topics/topic-operations.ts', 'FailHeadOptions'],
  ['Partitions in `topics()`', 'definitions/topic.ts', 'PartitionInfo'],
  ['`pause(queue, options)`', 'definitions/queue-policy.ts', 'PauseOptions'],
  ['`setPolicy(queue, policy)`', 'definitions/queue-policy.ts', 'QueuePolicyOptions'],
  ['`connect`: `feed`', 'definitions/feed.ts', 'FeedOptions'],
  ['`connect`: `retention` and `retention.queues`', 'definitions/retention.ts', 'QueueRetentionOptions'],
  ['`health(options)`', 'client/store-operations.ts', 'HealthOptions'],
]

const MEMBER = /^ {2}(?:readonly )?(?:async )?(?:get )?(\w+)(\??)(?:<.*?>)?([(:].*)$/

/** Returns the members of an interface or class, each with its first signature and its JSDoc. */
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
  const current = [...membersOf(file, name)].filter(([, { comment }]) => !comment.includes('@deprecated'))
  const rows = current.map(
    ([key, { optional, rest, comment }]) =>
      `| \`${key}${optional ? '?' : ''}\` | ${cell(typeOf(rest))} | ${cell(comment)} |`,
  )
  return `| name | type | meaning |\n|---|---|---|\n${rows.join('\n')}`
}

export const optionsPage = () => `# Options

This page lists the options, methods and result fields of the public API. Your editor shows the same text as JSDoc.
Holdfast rejects an unknown option with an error that names it. Deprecated aliases are not listed.

\`node scripts/generate-docs.mjs\` generates the page from the interfaces in \`src/\`, and a test fails if it is out of date.

A \`Duration\` is a number of milliseconds, a string such as \`250ms\`, \`30s\`, \`5 minutes\`, \`1h30m\`, \`2 days\` or \`1w\`, or an
ISO 8601 duration such as \`PT5M\`. Months and years are rejected because they have no fixed length. Use
\`parseDuration(text)\` to convert your own settings to milliseconds.

An \`Instant\` is a \`Date\`, an ISO 8601 string with a time zone, epoch milliseconds, or epoch seconds from 2001 onwards
(such as the \`exp\` of a token). A \`LibraryInstant\` is a Temporal, Luxon, Day.js or Moment object. Durations from these
libraries are read through their ISO 8601 form.

A retry policy is \`retry.exponential({ attempts, base, cap, jitter })\`, \`retry.fixed(attempts, delay)\`,
\`retry.immediate(attempts)\` or \`retry.none()\`. Job definitions and workers also accept a function
\`(failure, context) => policy\`. \`attempts\` includes the first attempt. The default is 7 attempts, with exponential
backoff from 2 s to 15 min and ± 20 % jitter.

A handler can override the policy. Throw \`new PermanentError(message)\` to fail without a retry. Throw
\`new RetryAfter(delay)\` to set the delay of the next retry to a duration, a \`Date\` or the value of a \`Retry-After\` header.

${SECTIONS.map(([title, file, name]) => `## ${title}\n\n${table(file, name)}`).join('\n\n')}
`
