/**
 * Hints for option names from other job libraries. Where the Holdfast option behaves differently, the hint states the
 * difference: a bare "did you mean" would lead to a silently different result.
 */
import { nearest } from './nearest.ts'

interface Equivalent {
  /** Option names in Holdfast. The hint uses the first one that the call accepts. */
  readonly names: readonly string[]
  readonly difference?: string
}

const ATTEMPT_OPTIONS = ['maxAttempts', 'retry']
const START_OPTIONS = ['runAt', 'startAt']
const IN_MILLISECONDS = "A number is milliseconds; write seconds as a duration such as '30s'"
const IDEMPOTENCY_NOTE =
  'It drops every later job with the same key for as long as the first job is retained, even after that job has finished (by default 7 days, and forever for a dead letter)'

const EQUIVALENT_GROUPS: readonly (readonly [foreign: readonly string[], equivalent: Equivalent])[] = [
  [['attempts', 'tries'], { names: ATTEMPT_OPTIONS }],
  [
    ['maxRetries', 'retries', 'retryLimit'],
    { names: ATTEMPT_OPTIONS, difference: 'It counts the first attempt too, so add 1' },
  ],
  [['backoff', 'retryBackoff'], { names: ['retry'] }],
  [['retryDelay'], { names: ['retry'], difference: "It takes a policy such as retry.fixed(3, '5s')" }],
  [
    ['jobId'],
    {
      names: ['idempotencyKey'],
      difference: `${IDEMPOTENCY_NOTE}. To drop duplicates only until the job has finished, use unique. Holdfast always generates the job id`,
    },
  ],
  [
    ['deduplication'],
    {
      names: ['unique'],
      difference:
        'Write { id } as unique: key, { id, ttl } as unique: { key, for }, and extend with replace as debounce: { key, wait }',
    },
  ],
  [
    ['singletonKey', 'uniqueKey'],
    {
      names: ['unique'],
      difference:
        'It allows one unfinished job per key, whether waiting or running. To run every job of a key in order, use sequence',
    },
  ],
  [
    ['singletonSeconds', 'throttle'],
    {
      names: ['unique'],
      difference: `Write unique: { key, for }. The period starts with the first job. ${IN_MILLISECONDS}`,
    },
  ],
  [
    ['jobKey', 'jobKeyMode', 'singletonNextSlot'],
    {
      names: ['debounce'],
      difference:
        'debounce: { key, wait } replaces a job that has not started. To keep the first job and drop the new one, use unique',
    },
  ],
  [
    ['queueName'],
    {
      names: ['queue', 'queues'],
      difference: 'The jobs of a queue run concurrently; to run them one at a time in order, use sequence',
    },
  ],
  [['dependsOn', 'children'], { names: ['after'], difference: 'It names the jobs that must finish before this one' }],
  [
    ['parent', 'parents'],
    {
      names: ['after'],
      difference:
        'It names the jobs that must finish before this one. A BullMQ parent runs last, so set after on the parent',
    },
  ],
  [['scheduledAt'], { names: START_OPTIONS }],
  [
    ['startAfter'],
    { names: START_OPTIONS, difference: "It is a point in time; for a number of seconds use delay: '30s'" },
  ],
  [['startDate'], { names: ['startAt'] }],
  [['endDate'], { names: ['endAt'] }],
  [['pattern'], { names: ['cron'] }],
  [['tz', 'timezone'], { names: ['timeZone'] }],
  [
    ['group', 'groupId', 'groupKey', 'tenant', 'fairnessKey'],
    {
      names: ['concurrencyKey'],
      difference:
        'It has no effect until hf.setPolicy(queue, { fair, maxPerKey, ratePerKey }) is set; for strict order per key, use sequence',
    },
  ],
  [
    ['messageGroupId', 'MessageGroupId', 'orderingKey', 'sessionId', 'sequenceKey', 'fifo'],
    { names: ['sequence'], difference: 'It is a key. The next job with that key also runs after a dead letter' },
  ],
  [['limiter', 'rateLimit'], { names: ['rate'], difference: 'It takes { limit, per }' }],
  [['groupConcurrency'], { names: ['maxPerKey'] }],
  [['max'], { names: ['limit'] }],
  [['duration', 'period'], { names: ['per', 'for'] }],
  [['fairnessWeight'], { names: ['weight'] }],
  [['lockDuration'], { names: ['lease'] }],
  [
    ['visibilityTimeout'],
    {
      names: ['lease'],
      difference: `The worker renews a lease automatically, so only timeout limits the run time. ${IN_MILLISECONDS}`,
    },
  ],
  [['stalledInterval'], { names: ['reap'] }],
  [['prefix'], { names: ['namespace'] }],
  [['processor'], { names: ['handlers'] }],
  [['expireInSeconds'], { names: ['timeout'], difference: IN_MILLISECONDS }],
  [
    ['ttl'],
    { names: ['timeout'], difference: 'It limits each attempt; to expire a job that is still waiting, use deadline' },
  ],
  [
    ['onFailure', 'onFailed', 'onFail', 'onError', 'onExhausted', 'retriesExhausted'],
    {
      names: ['onDead'],
      difference: 'It takes a job definition, not a function. That job is enqueued once, after the last attempt',
    },
  ],
  [
    ['deadLetter', 'deadLetterQueue', 'dlq'],
    {
      names: ['onDead'],
      difference:
        'It takes a job definition, not a queue name. That job receives { id, type, input, metadata, failure }, and the dead letter stays in its own queue',
    },
  ],
  [['onCancel', 'onCanceled'], { names: ['onCancelled'], difference: 'It takes a job definition, not a function' }],
  [['name'], { names: ['job'] }],
  [['data', 'payload'], { names: ['input'] }],
  [['opts'], { names: ['options'] }],
]

/** Advice for options that have no equivalent in the call that was given them. */
const ADVICE_GROUPS: readonly (readonly [foreign: readonly string[], advice: string])[] = [
  [
    ['deduplication', 'debounce', 'jobKey', 'singletonKey', 'unique'],
    'set unique or debounce in defineJob(name, options) or in hf.enqueue(job, input, options)',
  ],
  [
    ['repeat', 'cron', 'pattern', 'every', 'schedule'],
    'create recurring jobs with hf.schedule(id, job, input, { cron })',
  ],
  [['handler', 'processor', 'run'], 'pass handlers to a worker: hf.worker({ handlers: [handle(job, handler)] })'],
  [
    ['limiter', 'rateLimit'],
    'set a rate limit on the queue, for all workers together: hf.setPolicy(queue, { rate: { limit, per } }). For a limit per group or groupKey, use ratePerKey with a concurrencyKey',
  ],
  [
    ['group', 'groupId', 'groupKey', 'groupConcurrency', 'fairnessKey'],
    'give the jobs a concurrencyKey, and set hf.setPolicy(queue, { fair, maxPerKey, ratePerKey }). To pause one group, use hf.pause(queue, { key }). For strict order per group, give the jobs a sequence',
  ],
  [['fair', 'maxPerKey', 'ratePerKey'], 'set it for the whole queue with hf.setPolicy(queue, policy)'],
  [['weight', 'fairnessWeight'], 'set the weight of a concurrency key with hf.setKeyPolicy(queue, key, { weight })'],
  [
    ['removeOnComplete'],
    'use defineJob(name, { retention: { completed } }), or connect(url, { keepCompleted }) for all jobs. Write true as 0; to keep a number of jobs, pass { count }',
  ],
  [
    ['removeOnFail'],
    'use defineJob(name, { retention: { dead } }), or connect(url, { keepDead }) for all jobs. Write true as 0; to keep a number of jobs, pass { count }',
  ],
  [
    ['onDead', 'onCancelled', 'onFailure', 'onCancel', 'deadLetter', 'deadLetterQueue'],
    'set failure hooks in the job definition: defineJob(name, { onDead, onCancelled })',
  ],
  [['maxStalledCount'], 'use retry: retry.onCrash(attempts) to run a job again after a crash, but not after an error'],
  [['sequence'], 'set sequence in defineJob(name, options) or in hf.enqueue(job, input, options)'],
  [['lifo'], 'Holdfast has no last-in, first-out order. A job with a higher priority runs first'],
  [['defaultJobOptions'], 'set the defaults of a job type in defineJob(name, options)'],
  [
    ['concurrency'],
    'set concurrency per worker with hf.worker({ concurrency }), or for all workers with hf.setPolicy(queue, { maxInFlight })',
  ],
]

const byName = <T>(groups: readonly (readonly [readonly string[], T])[]): ReadonlyMap<string, T> =>
  new Map(groups.flatMap(([names, value]) => names.map((name) => [name, value] as const)))

const EQUIVALENTS = byName(EQUIVALENT_GROUPS)
const DEDUPLICATION_EQUIVALENTS = byName<Equivalent>([
  [['id'], { names: ['key'] }],
  [['ttl', 'period', 'delay'], { names: ['for', 'wait'] }],
])
const ADVICE = byName(ADVICE_GROUPS)

/** The hint that precedes the list of known options in an error message. Empty if there is none. */
export function unknownOptionHint(name: string, known: ReadonlySet<string>, field = ''): string {
  // Inside `unique` and `debounce`, the names of BullMQ's deduplication options have other equivalents.
  const { names = [], difference } =
    (field === 'unique' || field === 'debounce' ? DEDUPLICATION_EQUIVALENTS : EQUIVALENTS).get(name) ?? {}
  const suggestion = names.find((each) => known.has(each))
  if (suggestion !== undefined)
    return `did you mean ${suggestion}? ${difference === undefined ? '' : `${difference}; `}`
  const advice = ADVICE.get(name)
  if (advice !== undefined) return `${advice}; `
  const similarName = nearest(name, [...known])
  return similarName === null ? '' : `did you mean ${similarName}? `
}
