/** The variants of every protocol message. Each case prepares the store, and returns the request to measure. */
import { expect } from 'vitest'
import type {
  Ack,
  Claim,
  GroupChange,
  LeaseRef,
  LimitChange,
  MessageType,
  ReapDecision,
  Request,
} from '#dist/src/backends/protocol/index.js'
import { ACKS, claim, complete, dead, heartbeatOf, release, requeue, sendAck } from '../../../../support/protocol.ts'
import { feedChange, type JobFields, PERIOD_MS, type Policy, publishTo, type Scene } from './scene.ts'

export interface Case<T extends MessageType> {
  request(scene: Scene): Request<T> | Promise<Request<T>>
  /** A part of the reply, which shows that the message did the intended work. */
  readonly reply?: object
}
type Variants<T extends MessageType> = Readonly<Record<string, Case<T>>>

/** Adds a first step to the preparation of a case. */
const given = <T extends MessageType>(prepare: (scene: Scene) => Promise<unknown>, rest: Case<T>): Case<T> => ({
  ...rest,
  request: (scene) => prepare(scene).then(() => rest.request(scene)),
})
const under = <T extends MessageType>(policy: Policy, rest: Case<T>): Case<T> => given((s) => s.policy(policy), rest)
const inTopic = <T extends MessageType>(rest: Case<T>): Case<T> => given((s) => s.topic(), rest)
const withFeed = <T extends MessageType>(rest: Case<T>): Case<T> => given((s) => s.feed(), rest)
/** For a message without variants. */
const only = <T extends MessageType>(request: Case<T>['request'], reply: object = {}): Variants<T> => ({
  plain: { request, reply },
})

const DAY_MS = 86_400_000
const RATE = { limit: 100, perMs: 1_000, burst: 100 }
const ONE_A_DAY = { limit: 1, perMs: DAY_MS, burst: 1 }
const KEYED = { concurrencyKey: 'a' }
const SEQUENCE = { sequence: 'a' }
const UNIQUE = { deduplication: { kind: 'unique', key: 'a' } } as const
const DEBOUNCE = {
  deduplication: { kind: 'debounce', key: 'a', waitMs: 0, maxWaitMs: null, sender: 'sender01' },
} as const
const PROGRESS = { progress: '1', lines: [{ number: 1, text: 'line' }], maxLogLines: 10 }
const STEPS = { ...PROGRESS, steps: [{ number: 1, head: '{}', value: '1' }] }
const APPLIED = { ackResults: ['applied'] }

const enqueue = (fields: JobFields = {}, outcome = 'created', options = {}): Case<'job.enqueue'> => ({
  request: (s) => ({ jobs: [s.job(fields)], resend: false, ...options }),
  reply: { results: [{ outcome }] },
})
const secondEnqueue: typeof enqueue = (fields, ...rest) => given((s) => s.add(fields), enqueue(fields, ...rest))

const ENQUEUES: Variants<'job.enqueue'> = {
  plain: enqueue(),
  delayed: enqueue({ delayMs: PERIOD_MS }),
  resend: enqueue({}, 'created', { resend: true }),
  'idempotency key': enqueue({ idempotencyKey: 'a' }),
  'taken idempotency key': secondEnqueue({ idempotencyKey: 'a' }, 'deduplicated'),
  'resend with an idempotency key': enqueue({ idempotencyKey: 'a' }, 'created', { resend: true }),
  fair: under({ fair: true }, secondEnqueue(KEYED)),
  topic: inTopic(secondEnqueue({ keyHash: 0 })),
  'resend to a topic': inTopic(secondEnqueue({ keyHash: 0 }, 'created', { resend: true })),
  feed: withFeed(enqueue()),
  enqueueRate: under({ enqueueRate: RATE }, enqueue()),
  'enqueueRate exceeded': under({ enqueueRate: ONE_A_DAY }, secondEnqueue({}, 'refused')),
  'enqueueRate in a topic': inTopic(under({ enqueueRate: RATE }, enqueue({ keyHash: 0 }))),
  'enqueueRate and a resend': under({ enqueueRate: RATE }, enqueue({}, 'created', { resend: true })),
  'enqueueRate and a unique key': under({ enqueueRate: RATE }, enqueue(UNIQUE)),
  'enqueueRate and a sequence': under({ enqueueRate: RATE }, enqueue(SEQUENCE)),
  'unique key': enqueue(UNIQUE),
  'taken unique key': secondEnqueue(UNIQUE, 'deduplicated'),
  'throttle key': enqueue({ deduplication: { kind: 'throttle', key: 'a', forMs: PERIOD_MS } }),
  'debounce key': enqueue(DEBOUNCE),
  'debounce of a waiting job': secondEnqueue(DEBOUNCE, 'deduplicated'),
  'debounce of a running job': given((s) => s.running(DEBOUNCE), enqueue(DEBOUNCE)),
  sequence: enqueue(SEQUENCE),
  'busy sequence': secondEnqueue(SEQUENCE, 'created', { order: { sender: 'sender01', firstNumber: 1 } }),
  parent: enqueue({ children: ['other/child'] }),
  child: enqueue({ after: { parents: ['other/parent'], onFailure: 'cancel' } }),
  'replay with steps': {
    async request(s) {
      const source = await s.running()
      await sendAck(s.backend, dead(source))
      return enqueue({ replayOf: source.id, steps: STEPS.steps, signals: [], signalsSeen: 0 }).request(s)
    },
  },
}

/** Adds a job, and claims up to five. */
const claims = (count: number, job: JobFields = KEYED, fields: Partial<Claim> = {}): Case<'job.ackAndClaim'> => ({
  async request(s) {
    await s.add(job)
    const partitions = job.keyHash === undefined ? {} : { partitions: { [s.queue]: [0, 1, 2] } }
    return { acks: [], claims: [s.claim({ limit: 5, ...partitions, ...fields })], resend: false }
  },
  reply: { claimResults: [{ jobs: Array.from({ length: count }, () => ({})) }] },
})
const claimsNothing = given((s) => s.running(KEYED), claims(0))
const claimsHead = claims(1, { ...KEYED, keyHash: 0 })
const claimsOwnType = given((s) => s.add({ ...KEYED, type: 'other' }), claims(1, KEYED, { types: ['task'] }))
const addDue = (s: Scene) => s.add({ ...KEYED, delayMs: PERIOD_MS }).then(() => s.passTime())
const override = ({ queue }: Scene): Request<'key.change'> => ({ queue, changes: [{ key: 'a', maxInFlight: 3 }] })
const ackWithClaim = (resend: boolean): Case<'job.ackAndClaim'> => ({
  async request(s) {
    const acks = [complete(await s.running(KEYED))]
    return { ...(await claims(1).request(s)), acks, resend }
  },
  reply: { ...APPLIED, ...claims(1).reply },
})

const CLAIMS: Variants<'job.ackAndClaim'> = {
  claim: claims(1),
  'claim with an ack': ackWithClaim(false),
  'claim that is resent': ackWithClaim(true),
  'claim with the feed': withFeed(claims(1)),
  'claim of due jobs': given(addDue, claims(2)),
  'claim with a deferred sequence': given((s) => s.deferredSequence(), claims(2)),
  'claim past a deadline': given((s) => s.overdue(), claims(1)),
  'claim from a paused queue': under({ paused: true }, claims(0)),
  'claim with mixed handlers': claimsOwnType,
  'claim under maxInFlight': under({ maxInFlight: 5 }, claims(1)),
  'claim under maxInFlight with an ack': under({ maxInFlight: 1 }, ackWithClaim(false)),
  'claim under maxInFlight that is resent': under({ maxInFlight: 1 }, ackWithClaim(true)),
  'claim under maxInFlight past a deadline': under(
    { maxInFlight: 5 },
    given((s) => s.overdue(), claims(1)),
  ),
  'claim under rate': under({ rate: RATE }, claims(1)),
  'claim under maxPerKey': under({ maxPerKey: 5 }, claims(1)),
  'claim under ratePerKey': under({ ratePerKey: RATE }, claims(1)),
  'claim under a key override': given((s) => s.backend.call('key.change', override(s)), claims(1)),
  'claim from a full queue': under({ maxInFlight: 1 }, claimsNothing),
  'claim from a full key': under({ maxPerKey: 1 }, claimsNothing),
  'claim without rate tokens': under({ rate: ONE_A_DAY }, claimsNothing),
  'claim from a fair queue': under({ fair: true }, claims(1)),
  'claim from a fair queue with due jobs': under({ fair: true }, given(addDue, claims(2))),
  'claim from a fair queue with mixed handlers': under({ fair: true }, claimsOwnType),
  'claim from a topic': inTopic(claimsHead),
  'claim from a topic with limits': inTopic(under({ maxInFlight: 5, rate: RATE, maxPerKey: 5 }, claimsHead)),
  'claim from a topic during a repartition': inTopic(
    given((s) => s.add({ keyHash: 0 }).then(() => s.topic('repartition', 3)), claimsHead),
  ),
}

const ack = (
  toAck: (job: LeaseRef, s: Scene) => Ack | Promise<Ack>,
  start = (s: Scene) => s.running(),
): Case<'job.ackAndClaim'> => ({
  request: async (s) => ({ acks: [await toAck(await start(s), s)], claims: [], resend: false }),
  reply: APPLIED,
})
const done = (job: LeaseRef): Ack => complete(job)
const wait = (job: LeaseRef): Ack => ({
  ...release(job),
  kind: 'wait',
  delayMs: PERIOD_MS,
  awaits: ['a'],
  signalsSeen: 0,
})
const parent = async (s: Scene) => (await s.family()).parent
const withSuccessor = (fields: JobFields) => async (s: Scene) => {
  const job = await s.running(fields)
  await s.add(fields)
  return job
}
const writesEntity = (job: LeaseRef, s: Scene) =>
  ({
    ...complete(job),
    effects: { entity: { name: 'cart', key: 'a', content: { header: '{}', state: '1' } }, jobs: [s.job()] },
  }) as Ack

const ACK_CASES: Variants<'job.ackAndClaim'> = {
  ...Object.fromEntries(
    Object.entries({ ...ACKS, complete: done, requeue, wait }).flatMap(([kind, toAck]) => {
      const withSteps = (job: LeaseRef): Ack => ({ ...toAck(job), update: STEPS })
      return [
        [kind, ack(toAck)],
        // Steps need a transaction, which would keep any row of the feed, the queue or the key locked.
        [
          `${kind} with steps, limits and the feed`,
          withFeed(under({ fair: true, maxPerKey: 1 }, ack(withSteps, withSuccessor(KEYED)))),
        ],
      ]
    }),
  ),
  'complete without retention': ack((job) => ({ ...complete(job), retentionMs: 0 })),
  'complete in a topic with steps': inTopic(
    ack((job) => ({ ...complete(job), update: STEPS }), withSuccessor({ keyHash: 0 })),
  ),
  'complete with steps and an idempotency key': ack(
    (job) => ({ ...complete(job), update: STEPS, retentionMs: 0 }),
    (s) => s.running({ idempotencyKey: 'a' }),
  ),
  'complete a parent': ack(done, parent),
  'dead parent': ack(dead, parent),
  'complete with a unique key': ack(done, (s) => s.running(UNIQUE)),
  'dead with a unique key': ack(dead, (s) => s.running(UNIQUE)),
  'complete with a debounced follow-up': ack(done, withSuccessor(DEBOUNCE)),
  'complete in a sequence': ack(done, withSuccessor(SEQUENCE)),
  'complete in a sequence with steps': ack((job) => ({ ...complete(job), update: STEPS }), withSuccessor(SEQUENCE)),
  'dead that holds its sequence': ack((job) => ({ ...dead(job), holdsSequence: true }) as Ack, withSuccessor(SEQUENCE)),
  'yield in a sequence': ack(
    async (job, s) => ({ ...release(job), yieldTo: [await s.add(SEQUENCE)] }) as Ack,
    (s) => s.running(SEQUENCE),
  ),
  'release with keys under rates': under(
    { rate: RATE, ratePerKey: RATE },
    ack(
      (job) => ({ ...release(job), yieldTo: [], keys: SEQUENCE }) as Ack,
      (s) => s.running(KEYED),
    ),
  ),
  'complete with metadata': ack((job) => ({ ...complete(job), metadata: '{}' })),
  'complete an entity message': ack(writesEntity, withSuccessor(SEQUENCE)),
}

const maintain = (prepare: (s: Scene) => Promise<unknown>, reply = {}): Case<'store.maintain'> =>
  given(prepare, { request: () => ({ limit: 100, deadRetentionMs: PERIOD_MS }), reply })
const addExpired = (s: Scene) => s.completed().then(() => s.passTime())
const dayOf = async (s: Scene) => Math.floor((await s.now()) / DAY_MS)

const MAINTENANCE: Variants<'store.maintain'> = {
  retention: maintain(addExpired, { pruned: 1 }),
  'due jobs': maintain(addDue, { promoted: 1 }),
  deadlines: maintain((s) => s.overdue(), { deadlined: 1 }),
  'timed pause': maintain((s) =>
    s.policy({ paused: true, pause: { by: null, reason: null, forMs: PERIOD_MS } }).then(() => s.passTime()),
  ),
  'keyed queue': under({ fair: true, ratePerKey: RATE }, maintain(withSuccessor(KEYED))),
  topic: inTopic(maintain((s) => s.add({ keyHash: 0 }))),
  feed: withFeed(maintain(addExpired)),
  'unknown type': {
    async request(s) {
      await s.add({ type: 'other' })
      await claim(s.backend, s.claim({ types: ['task'] }))
      s.passTime()
      const types = { known: [], unknown: [{ queue: s.queue, type: 'other' }], maxReportGapMs: 1, deadAfterMs: 0 }
      return { limit: 100, deadRetentionMs: PERIOD_MS, types }
    },
    reply: { unknownTypeIds: [expect.any(String)] },
  },
  'new archive partition': maintain(async (s) => s.sql.query(`DROP TABLE holdfast.archive_d${(await dayOf(s)) + 5}`)),
  'expired archive partition': maintain((s) =>
    s.sql.query('CREATE TABLE holdfast.archive_d9 PARTITION OF holdfast.archive FOR VALUES FROM (9) TO (10)'),
  ),
}

const reap = (decide: (job: LeaseRef) => ReapDecision, start = (s: Scene) => s.running()): Case<'lease.reap'> => ({
  async request(s) {
    const decisions = [{ ...decide(await start(s)), retentionMs: PERIOD_MS }]
    s.passTime()
    return { decisions, limit: 10 }
  },
  reply: APPLIED,
})
const update = (fields: typeof PROGRESS & { emitted?: { end: number; data: string }[] }): Case<'job.update'> => ({
  request: async (s) => ({ updates: [{ ...(await s.running()), ...fields }] }),
  reply: APPLIED,
})
const cancel = (target: (s: Scene) => Promise<string>, outcome = 'cancelled'): Case<'job.cancel'> => ({
  request: async (s) => ({ ids: [await target(s)], force: false, retentionMs: PERIOD_MS }),
  reply: { outcomes: [outcome] },
})
const purge = (state: 'queued' | 'completed'): Case<'queue.purge'> => ({
  request(s) {
    s.passTime()
    return { queue: s.queue, states: [state], olderThanMs: 0, limit: 10, cursor: null }
  },
  reply: { removed: 1 },
})
const notify = (parentOutcome: 'completed' | 'failed', outcome: string): Case<'dependency.notify'> => ({
  async request(s) {
    const { parent, child } = await s.family()
    const failed = {
      failure: { code: 'CANCELLED', message: '' },
      cancelledRetentionMs: PERIOD_MS,
      deadRetentionMs: PERIOD_MS,
    }
    return { notifications: [{ parent: parent.id, child, parentOutcome, ...failed }], lostAfterMs: PERIOD_MS }
  },
  reply: { outcomes: [outcome] },
})
const setPolicy = (policy: Policy): Case<'queue.policy'> => ({
  request: ({ queue }) => ({ changes: [{ queue, ...policy }] }),
})
const changeTopic = (kind: 'register' | 'repartition', partitions: number): Case<'topic.describe'> => ({
  request: ({ queue }) => ({ changes: [{ topic: queue, partitions, kind }], backlogs: null }),
  reply: { topics: [{ partitions }] },
})
/** Sends `earlier` first. */
const repeated = <T extends MessageType>(type: T, earlier: Case<T>, later = earlier): Case<T> =>
  given(async (s) => s.backend.call(type, await earlier.request(s)), later)

const changeLimit = (change: LimitChange): Case<'limit.change'> => ({
  request: ({ queue }) => ({ id: queue, windows: [{ limit: 2, perMs: DAY_MS }], changes: [change], resend: false }),
})
const take = changeLimit({ kind: 'take', cost: 1 })
const schedule = (from: string | null): Case<'schedule.change'> => ({
  request: (s) => ({
    changes: [
      {
        id: 'a',
        from,
        to: { revision: from === null ? 'first' : 'second', checkAt: 1, body: '{}' },
        jobs: from === null ? [] : [s.job()],
      },
    ],
  }),
  reply: { outcomes: ['applied'] },
})
const heartbeat: Case<'worker.heartbeat'> = {
  request: ({ queue }) => ({
    workers: [heartbeatOf('a')],
    stoppedWorkerIds: ['b'],
    forgetAfterMs: PERIOD_MS,
    series: [{ queue, type: 'task', numbers: [1] }],
    member: { record: '{}', since: 0, locks: ['task'], unlocks: [], lockMs: PERIOD_MS },
  }),
  reply: { locks: ['task'] },
}
const JOIN = { kind: 'join', from: 'start' } as const
const HOLD = { kind: 'hold', partition: 0, holder: 'a', leaseMs: PERIOD_MS, epoch: null, from: 'start' } as const
const group = (change: GroupChange, ...earlier: GroupChange[]): Case<'stream.group'> => ({
  request: async (s) => ({ stream: await s.stream(...earlier), group: 'g', changes: [change] }),
  reply: { outcomes: ['done'] },
})
const oneJob = async (s: Scene) => ({ ids: [await s.add()] })
const fromStart = async (s: Scene) => ({ queries: [{ id: await s.add(), after: 0 }] })

const signalsTo = (...ids: readonly string[]) => ({
  signals: ids.map((id) => ({ id, name: 'a', key: 'a', value: '1' })),
})

export const CASES: { readonly [T in MessageType]: Variants<T> } = {
  'job.enqueue': ENQUEUES,
  'job.ackAndClaim': { ...CLAIMS, ...ACK_CASES },
  'store.maintain': MAINTENANCE,
  'lease.renew': only(async (s) => ({ leases: [await s.running()], leaseMs: PERIOD_MS }), { outcomes: ['renewed'] }),
  'lease.reap': {
    requeue: reap(requeue),
    dead: withFeed(reap(dead)),
    'dead in a sequence': reap(dead, withSuccessor(SEQUENCE)),
    'deferred sequence': given((s) => s.deferredSequence(), { request: () => ({ decisions: [], limit: 10 }) }),
  },
  'job.update': {
    progress: update(PROGRESS),
    steps: update(STEPS),
    'live output': update({ ...PROGRESS, emitted: [{ end: 1, data: '[1]' }] }),
  },
  'job.cancel': {
    waiting: cancel((s) => s.add()),
    running: cancel(async (s) => (await s.running()).id, 'requested'),
    child: cancel(async (s) => (await s.family()).child),
  },
  'job.remove': {
    waiting: { request: oneJob, reply: { outcomes: ['removed'] } },
    finished: { request: async (s) => ({ ids: [await s.completed()] }), reply: { outcomes: ['removed'] } },
  },
  'job.expire': only(async (s) => ({ ids: [await s.completed()], state: 'completed' })),
  'job.promote': only(async (s) => ({ ids: [await s.add({ delayMs: PERIOD_MS })] }), { outcomes: ['promoted'] }),
  'job.edit': only(async (s) => ({ id: await s.add(), priority: 1 }), { outcome: 'edited' }),
  'job.signal': {
    plain: { request: async (s) => signalsTo(await s.add()), reply: { outcomes: ['stored'] } },
    'several jobs': {
      request: async (s) => signalsTo(await s.completed(), await s.add(), await s.add()),
      reply: { outcomes: ['already_terminal', 'stored', 'stored'] },
    },
  },
  'job.linkReplays': only(async (s) => ({ links: [{ source: await s.completed(), replay: await s.add() }] })),
  'queue.purge': {
    waiting: given((s) => s.add(), purge('queued')),
    finished: given((s) => s.completed(), purge('completed')),
  },
  'queue.policy': {
    read: under({ maxInFlight: 1 }, { request: ({ queue }) => ({ changes: [], usage: [queue] }) }),
    pause: setPolicy({ paused: true }),
    resume: under({ paused: true }, setPolicy({ paused: false })),
    limits: under({ maxInFlight: 1 }, setPolicy({ maxInFlight: 2, enqueueRate: RATE })),
    'no limits': under({ maxInFlight: 1 }, setPolicy({ maxInFlight: null })),
    fair: given((s) => s.add(KEYED), setPolicy({ fair: true })),
  },
  'key.change': { first: { request: override }, later: repeated('key.change', { request: override }) },
  'limit.change': {
    'first take': take,
    take: repeated('limit.change', take),
    'take that waits': repeated(
      'limit.change',
      take,
      changeLimit({ kind: 'take', cost: 2, waiter: { order: 0, groups: [1, 2], flow: 1 }, job: 'other/job', epoch: 1 }),
    ),
    pause: repeated('limit.change', take, changeLimit({ kind: 'pause', forMs: PERIOD_MS })),
  },
  'topic.describe': {
    register: changeTopic('register', 2),
    'register again': inTopic(changeTopic('register', 2)),
    repartition: inTopic(changeTopic('repartition', 3)),
  },
  'schedule.change': { create: schedule(null), fire: repeated('schedule.change', schedule(null), schedule('first')) },
  'dependency.create': only(async (s) => ({ dependencies: [{ parent: await s.add(), child: s.job().id }] }), {
    parents: [{ state: 'queued' }],
  }),
  'dependency.notify': { completed: notify('completed', 'released'), failed: notify('failed', 'cancelled') },
  'dependency.due': only(
    async (s) => {
      const { parent, child } = await s.family()
      await sendAck(s.backend, { ...dead(parent), retentionMs: PERIOD_MS })
      s.passTime()
      return { notified: [{ parent: parent.id, children: [child] }], forget: [], limit: 10 }
    },
    { polls: [{}], expiring: [{}] },
  ),
  'worker.heartbeat': { first: heartbeat, later: repeated('worker.heartbeat', heartbeat) },
  'retention.record': only(({ queue }) => ({
    owners: [{ queue, type: 'task', cancelledMs: 1, isCancelledSet: true, deadMs: 1 }],
    types: [{ queue, type: 'task', facts: '{}' }],
  })),
  'clock.mark': only(() => ({ repaired: null })),
  'clock.repair': only(async (s) => {
    await s.running()
    return { aheadMs: PERIOD_MS, until: (await s.now()) + PERIOD_MS, cursor: null }
  }),
  'value.swap': only(
    async (s) => {
      const from = Buffer.from('1')
      await s.add({ payload: from })
      const { fields } = await s.backend.call('value.scan', { cursor: null, limit: 10 })
      return { location: fields[0]?.location ?? '', from, to: Buffer.from('2') }
    },
    { isSwapped: true },
  ),
  'stream.describe': {
    create: { request: ({ queue }) => ({ changes: [{ stream: queue, partitions: 2, keep: null }], names: null }) },
    'enable the feed': { request: () => feedChange(true, true) },
    'disable the feed': withFeed({ request: () => feedChange(false) }),
  },
  'stream.publish': {
    plain: { request: async (s) => publishTo(await s.stream()), reply: { offsets: [2] } },
    resend: { request: async (s) => publishTo(await s.stream(), true), reply: { offsets: [2] } },
  },
  'stream.read': {
    feed: withFeed(
      given((s) => s.completed(), {
        request: () => ({ reads: [{ stream: '$jobs', partition: 0, after: 0, limit: 1 }] }),
        reply: { pages: [{ events: [{}] }] },
      }),
    ),
  },
  'stream.group': {
    join: group(JOIN),
    'join again': group(JOIN, JOIN),
    'take a lease': group(HOLD, JOIN),
    'ack and renew': {
      async request(s) {
        const hold = await group(HOLD).request(s)
        const epoch = (await s.backend.call('stream.group', hold)).positions[0]?.epoch ?? 0
        return {
          ...hold,
          changes: [
            { kind: 'ack', partition: 0, offset: 1, epoch },
            { ...HOLD, epoch },
          ],
        }
      },
      reply: { outcomes: ['done', 'done'] },
    },
    drop: group({ kind: 'drop' }, JOIN),
  },
  'stream.prune': only(
    async (s) => ({ stream: await s.stream(), through: [1], olderThanMs: null, events: null, force: true, limit: 10 }),
    { removed: 1 },
  ),
  'stream.delete': only(async (s) => ({ stream: await s.stream(), limit: 10 })),

  'job.get': only(oneJob),
  'job.states': only(oneJob),
  'job.history': only(oneJob),
  'job.replays': only(oneJob),
  'job.steps': only(fromStart),
  'job.liveOutput': only(fromStart),
  'job.logs': only(async (s) => ({ queries: [{ id: await s.add(), after: null, limit: 10 }] })),
  'job.position': only(async (s) => ({ ...(await oneJob(s)), limit: 10 })),
  'job.list': only(({ queue }) => ({ queue, states: null, type: null, limit: 10, cursor: null })),
  'job.idempotencyOwner': only(({ queue }) => ({ queue, key: 'a' })),
  'job.keyHolders': {
    plain: given((s) => s.add(UNIQUE), { request: ({ queue }) => ({ queue, type: 'task', key: 'a' }) }),
  },
  'sequence.get': {
    plain: given((s) => s.add(SEQUENCE), { request: ({ queue }) => ({ queue, key: 'a', limit: 10 }) }),
  },
  'entity.get': only(({ queue }) => ({ queries: [{ queue, name: 'cart', key: 'a' }] })),
  'entity.list': only(({ queue }) => ({ queue, name: 'cart', prefix: '', after: null, limit: 10 })),
  'entity.kinds': only(() => ({ countMax: 10 })),
  'effects.deliver': only(({ queue }) => ({ queue })),
  'queue.stats': { plain: given((s) => s.completed(), { request: () => ({ queues: null }) }) },
  'queue.restrictions': only(({ queue }) => ({ queue, keys: ['a'] })),
  'queue.finished': only(({ queue }) => ({ queue, state: 'completed', after: null })),
  'queue.demand': {
    plain: under({ rate: RATE }, { request: ({ queue }) => ({ queues: [queue], rateLimited: [queue] }) }),
  },
  'queue.front': only(({ queue }) => ({ queue, types: ['task'], limit: 10 })),
  'queue.skipped': only(({ queue }) => ({ queues: [queue] })),
  'key.list': {
    plain: under(
      { fair: true },
      given((s) => s.add(KEYED), { request: ({ queue }) => ({ queue, keys: null, limit: 10, cursor: null }) }),
    ),
  },
  'limit.list': only(() => ({ id: null, limit: 10 })),
  'schedule.list': only(() => ({ due: true, after: null, limit: 10 })),
  'worker.list': only(() => ({ forgetAfterMs: PERIOD_MS, limit: 10 })),
  'type.list': only(() => ({})),
  'worker.members': only(() => ({ since: 0 })),
  'backlog.record': only(({ queue }) => ({ backlogs: [{ queue, ready: 1, isCapped: false }] })),
  'backlog.history': only(() => ({ everyMs: 60_000, intervals: 5 })),
  'store.series': only(() => ({ everyMs: 60_000, since: 0 })),
  'store.health': only(() => ({ rights: true, size: true, inspect: true })),
  'value.scan': only(() => ({ cursor: null, limit: 10 })),
}
