/**
 * A loop that races a signal against a rival in each round, like a reminder that repeats until a customer answers.
 * After the last round the handler waits for the remaining signals. It must receive every signal once and in order.
 */
import { fc } from '../../../../support/fast-check.ts'
import { executeBlock, type Feature, indented, perRun, type Scope, type Statement } from '../feature.ts'
import { nullIfNotFound, POLL_MS, type Run } from '../run.ts'

type Channel = 'yes' | 'no'
type Rival = 'a sleep' | 'its timeout' | 'another signal' | 'a step'

interface Loop {
  readonly rounds: number
  readonly rival: Rival
  readonly rivalMs: number
  /** Wraps the members in async functions, which only `ctx.race` can see through. */
  readonly isWrapped: boolean
  readonly signals: readonly { readonly channel: Channel; readonly afterMs: number }[]
  readonly body: readonly Statement[]
}

/** The receiving end of one loop in one job. A resumed replay keeps the mailbox of its source. */
interface Mailbox {
  readonly jobId: string
  readonly path: string
  /** The winner of each round that has been decided. */
  readonly winners: Map<string, string>
}

/** A plain replay subscribes again, and also receives the signals for its source. The name keeps the two apart. */
const signalName = ({ jobId, path }: Mailbox, channel: Channel): string => `${jobId} ${path}:${channel}`

const mailboxes = perRun(() => new Map<string, Mailbox>())

/** Longer than any sender needs. A wait that reaches this timeout has missed its signal. */
const PATIENCE_MS = 45_000

async function checkExplanation(run: Run, { jobId, winners }: Mailbox): Promise<void> {
  const decided = [...winners.keys()]
  const explanation = await run.hf.explain(jobId)
  if (explanation?.state !== 'scheduled') return
  for (const { name } of explanation.steps?.waits ?? [])
    run.expect(
      'explain does not name a wait that lost its race',
      !decided.some((round) => name.startsWith(`${round}:`)),
      `explain says that ${run.label(jobId)} waits for ${name}`,
    )
}

/** Sends like a webhook: always to the id it was given, and again until the signal is accepted. */
async function send(run: Run, mailbox: Mailbox, { signals }: Loop): Promise<void> {
  const { jobId, path } = mailbox
  const sent = { yes: 0, no: 0 }
  for (const { channel, afterMs } of signals) {
    await run.sleep(afterMs)
    await checkExplanation(run, mailbox)
    const value = `${channel} ${++sent[channel]} for ${run.label(jobId)}`
    for (; !run.isOver; await run.sleep(4 * POLL_MS)) {
      const outcome = await run.hf.signal(jobId, signalName(mailbox, channel), value).catch(nullIfNotFound)
      if (outcome !== 'stored' && outcome !== 'delivered') continue
      run.log(`signal ${path} "${value}" is ${outcome}`)
      break
    }
  }
}

/** Starts the sender in a step, as a handler would give its job id to a payment provider. */
async function subscribe({ run, ctx, path }: Scope, loop: Loop): Promise<Mailbox> {
  const key = await ctx.step(path, () => {
    const key = `${ctx.recordId} ${path}`
    if (mailboxes(run).has(key)) return key
    const mailbox = { jobId: ctx.recordId, path, winners: new Map() }
    mailboxes(run).set(key, mailbox)
    run.daemon(() => send(run, mailbox, loop))
    return key
  })
  return mailboxes(run).get(key) as Mailbox
}

function race(
  { ctx, execution }: Scope,
  mailbox: Mailbox,
  round: string,
  { rival, rivalMs, isWrapped }: Loop,
): Promise<unknown> {
  const wait = (channel: Channel, timeout: number) =>
    ctx.waitFor(`${round}:${channel}`, { signal: signalName(mailbox, channel), timeout })
  if (rival === 'its timeout') return wait('yes', rivalMs)
  const rivals = {
    'a sleep': () => ctx.sleep(`${round}:sleep`, rivalMs),
    'another signal': () => wait('no', rivalMs),
    'a step': () => ctx.step(`${round}:step`, ({ signal }) => execution.process.sleep(rivalMs, signal)),
  }
  const members = [() => wait('yes', PATIENCE_MS), rivals[rival]]
  if (isWrapped) return ctx.race(members.map((member) => async () => await member()))
  return Promise.race(members.map((member) => member()))
}

async function receive(scope: Scope, loop: Loop): Promise<void> {
  const { run, ctx, path } = scope
  const mailbox = await subscribe(scope, loop)
  const { jobId, winners } = mailbox
  const received = { yes: 0, no: 0 }
  const take = (channel: Channel, value: unknown): void => {
    const expected = `${channel} ${++received[channel]} for ${run.label(jobId)}`
    const detail = `${run.label(ctx.recordId)} expected "${expected}" in ${path} and received ${JSON.stringify(value)}`
    run.expect('each signal is taken once, in order, by a live wait', value === expected, detail)
  }
  for (let number = 1; number <= loop.rounds; number++) {
    const round = `${path}.round${number}`
    await executeBlock(loop.body, scope, `${round}.`)
    const winner = String((await race(scope, mailbox, round, loop)) ?? 'no signal')
    const first = winners.get(round) ?? winner
    if (!winners.has(round)) run.log(`${run.label(ctx.recordId)} ${round}: ${winner}`)
    winners.set(round, first)
    run.expect('a race has the same winner in every attempt', winner === first, `${round}: ${first}, then ${winner}`)
    if (winner !== 'no signal') take(winner.startsWith('yes') ? 'yes' : 'no', winner)
  }
  for (const channel of ['yes', 'no'] as const)
    while (received[channel] < loop.signals.filter((signal) => signal.channel === channel).length) {
      if (loop.rival !== 'its timeout') run.reached.add('a signal arrives after a wait lost its race')
      const options = { signal: signalName(mailbox, channel), timeout: PATIENCE_MS }
      take(channel, await ctx.waitFor(`${path}.rest:${channel}${received[channel]}`, options))
    }
}

const signal = fc.record({
  channel: fc.constantFrom<Channel[]>('yes', 'yes', 'no'),
  afterMs: fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 2_000 })),
})

export default {
  statement: {
    weight: 3,
    arbitrary: (body) =>
      fc
        .record({
          rounds: fc.integer({ min: 1, max: 3 }),
          rival: fc.constantFrom<Rival[]>('a sleep', 'another signal', 'its timeout', 'a step'),
          rivalMs: fc.constantFrom(300, 1_200),
          isWrapped: fc.constantFrom(false, false, false, true),
          signals: fc.array(signal, { maxLength: 3 }),
          body,
        })
        .map(
          (loop): Statement => ({
            lines: [
              `subscribe to signals: ${loop.signals.map(({ channel, afterMs }) => `${channel} after ${afterMs} ms`).join(', then ') || 'none'}`,
              `repeat ${loop.rounds} time(s), then wait for the remaining signals`,
              ...indented(loop.body),
              `  race the signal "yes" against ${loop.rival} (${loop.rivalMs} ms)${loop.isWrapped ? ' with ctx.race' : ''}`,
            ],
            execute: (scope) => receive(scope, loop),
          }),
        ),
  },
} satisfies Feature
