/**
 * Deploys the second version of an application beside the first, scales it to zero, rolls it back and deploys it again.
 * The versions differ in a guard, an input, a signal, an event, a timeout and a hook. Only the effects are judged.
 */
// Guarantees: J11, M12, M23
import { defineEvent, defineJob, type HookInput, handle, retry, type Worker } from 'holdfast'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { seeds } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type Environment, type Process, virtualEnvironment } from './applications/environment.ts'

type Values = readonly [string, ...string[]]
const DAY = { timeout: '1d' } as const
const REPORT_MS = 3_000

function defineVersion(isNew: boolean) {
  const values = (old: string, added: string): Values => (isNew ? [old, added] : [old])
  const [methods, decisions, carriers] = [values('card', 'wallet'), values('ship', 'rush'), values('post', 'drone')]
  const refund = defineJob<HookInput<number>>('refund')
  return {
    ...{ isNew, methods, decisions, carriers, refund },
    order: defineJob('order', {
      workflow: true,
      input: z.object({ number: z.number(), method: z.enum(methods) }),
      signals: { decision: z.enum(decisions) },
    }),
    pickedUp: defineEvent('picked-up', { value: z.enum(carriers) }),
    report: defineJob<number>('report', { timeout: isNew ? '1m' : '1s', retry: retry.none() }),
    booking: defineJob<number>('booking', isNew ? { onCancelled: refund } : {}),
    transfer: defineJob<number>('transfer', { sequence: (number) => number % 2 }),
  }
}

type Version = ReturnType<typeof defineVersion>
const [OLD, NEW] = [defineVersion(false), defineVersion(true)]

function handlersOf(version: Version, { sleep }: Process, ledger: string[]) {
  const { isNew, order, pickedUp, report, booking, refund, transfer } = version
  const record = (effect: string) => () => sleep(20).then(() => void ledger.push(effect))
  return [
    handle(order, async ({ number, method }, ctx) => {
      const step = isNew && (await ctx.patched('new-provider')) ? 'charge-new' : 'charge-old'
      await ctx.step(step, record(`charge ${number} ${method}`))
      const decision = await ctx.waitFor('decision', DAY)
      await ctx.step('pack', record(`pack ${number} ${decision}`))
      const carrier = await ctx.waitForEvent(pickedUp, number, DAY)
      await ctx.step('notify', record(`notify ${number} ${carrier}`))
    }),
    handle(report, (number, { signal }) => sleep(REPORT_MS, signal).then(record(`report ${number}`))),
    handle(booking, (number) => record(`book ${number}`)()),
    handle(refund, ({ input }) => record(`refund ${input}`)()),
    handle(transfer, async (number) => {
      const account = `account ${number % 2} `
      const balance = ledger.filter((effect) => effect.startsWith(account)).length
      await record(`${account}has ${balance + 1}`)()
    }),
  ]
}

class Deployment {
  readonly #ledger: string[] = []
  readonly #expected: string[] = []
  readonly #workers = new Map<Worker, Version>()
  readonly #random: SeededRandom
  readonly #calls: Promise<unknown>[] = []
  #orders = 0

  constructor(
    private readonly environment: Environment,
    private readonly operator: Process,
    seed: number,
  ) {
    this.#random = new SeededRandom(seed)
  }

  async play(): Promise<void> {
    const { hf, sleep } = this.operator
    await this.#start(OLD)
    await this.#sell([OLD])
    await this.#start(NEW)
    await this.#sell([OLD, NEW])
    await this.#expectAllEffects('while both versions run')

    await this.#stop(OLD)
    await this.#start(NEW)
    await this.#stop(NEW)
    await hf.enqueue(OLD.report, 0)
    // The workers are down, so this process knows the hook only from the store. It reuses what it has read for 1 s.
    await sleep(1_000)
    await hf.cancel((await hf.enqueue('booking', 0)).id)
    this.#expected.push('report 0', 'refund 0')
    await this.#start(NEW)
    await this.#expectAllEffects('after the workers were scaled to zero')

    const selling = this.#sell([NEW])
    await sleep(this.#random.integer(0, 3_000))
    await this.#start(OLD)
    await this.#stop(NEW)
    await selling
    await hf.enqueue(NEW.report, 1)
    this.#expected.push('report 1')
    await this.#settle()
    expect(this.#ledger, 'no effect repeats during the rollback').toEqual([...new Set(this.#ledger)])

    await this.#start(NEW)
    await this.#stop(OLD)
    await hf.redrive({ queue: 'default' })
    await this.#expectAllEffects('after the second deploy and a redrive')
  }

  async #start(version: Version): Promise<void> {
    for (let count = this.#random.integer(1, 2); count > 0; count -= 1) {
      const process = await this.environment.startProcess({ logger: silent })
      const handlers = handlersOf(version, process, this.#ledger)
      this.#workers.set(await process.hf.worker({ handlers, concurrency: this.#random.integer(1, 6) }), version)
    }
    await this.operator.sleep(100)
  }

  async #stop(version: Version): Promise<void> {
    for (const [worker, its] of this.#workers) {
      if (its !== version) continue
      this.#workers.delete(worker)
      await worker.stop()
    }
  }

  /** Each call comes from a producer of any of the versions. */
  async #sell(versions: readonly Version[]): Promise<void> {
    const [{ hf, sleep }, random] = [this.operator, this.#random]
    for (let count = 0; count < 6; count += 1) {
      const number = this.#orders++
      const [seller, reviewer, depot] = [random.pick(versions), random.pick(versions), random.pick(versions)]
      const method = random.pick(seller.methods)
      const [decision, carrier] = [random.pick(reviewer.decisions), random.pick(depot.carriers)]
      const { id } = await hf.enqueue(seller.order, { number, method })
      await hf.enqueue('transfer', number)
      this.#calls.push(
        sleep(random.integer(0, 4_000)).then(() => hf.signal(id, 'decision', decision, { job: reviewer.order })),
        sleep(random.integer(0, 8_000)).then(() => hf.sendEvent(depot.pickedUp, number, carrier)),
      )
      this.#expected.push(`charge ${number} ${method}`, `pack ${number} ${decision}`, `notify ${number} ${carrier}`)
      this.#expected.push(`account ${number % 2} has ${Math.floor(number / 2) + 1}`)
      await sleep(random.pick([0, 0, 5, 500]))
    }
  }

  /** Waits until every call was made and every job has finished, or for a minute after the calls. */
  async #settle(): Promise<void> {
    const { hf, sleep } = this.operator
    await Promise.all(this.#calls)
    const countUnfinished = () => hf.count({ state: ['queued', 'scheduled', 'waiting', 'running', 'retry_wait'] })
    for (let seconds = 0; seconds < 60 && (await countUnfinished()) > 0; seconds += 1) await sleep(1_000)
  }

  async #expectAllEffects(when: string): Promise<void> {
    await this.#settle()
    expect(this.#ledger.toSorted(), when).toEqual(this.#expected.toSorted())
  }
}

test.each(seeds(200))('has each effect once through the deploys of seed %i', async (seed) => {
  const environment = virtualEnvironment(seed)
  const operator = await environment.drive(environment.startProcess({ logger: silent }))
  await environment.drive(new Deployment(environment, operator, seed).play())
})
