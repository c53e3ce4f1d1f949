/** Sends seeded orders through failures, kills, cancellations and purges, while operators recover them. */
import * as holdfast from 'holdfast'
import { silent } from '../silent.ts'
import { SeededRandom } from '../simulation/random.ts'
import { CLEAN_UPS, openDeadLetters, RECOVERIES } from './operator.mjs'
import { cancelOrder, defineShop, keyOf, placeOrder, planOrder, QUEUES, shopHandlers } from './orders.mjs'
import { judgeOrder } from './rules.mjs'

interface Process {
  readonly hf: holdfast.Holdfast
  sleep(ms: number): Promise<void>
  kill(): Promise<void>
}

export interface ShopEnvironment {
  readonly lease: holdfast.Duration
  startProcess(options: holdfast.ConnectOptions): Promise<Process>
}

interface Call {
  readonly number: number
  readonly call: string
  readonly key: string
  readonly fault?: string
  readonly hookOf?: string
}

const ORDERS = 8
/** The number of rounds with kills, cancellations and deletions. */
const ROUGH_ROUNDS = 12
const ROUND_MS = 100
/** The time within which a webhook is repeated. */
const WEBHOOK_MS = 600

export class ShopRun {
  readonly calls: Call[] = []
  readonly #ledger = {
    append: (call: Call) => void this.calls.push(call),
    read: (number: number) => this.calls.filter((each) => each.number === number),
  }
  readonly #random: SeededRandom
  readonly #plans: ReturnType<typeof planOrder>[]

  constructor(
    private readonly environment: ShopEnvironment,
    seed: number,
  ) {
    this.#random = new SeededRandom(seed)
    this.#plans = Array.from({ length: ORDERS }, (_, number) => planOrder(number, () => this.#random.next()))
  }

  /** Returns a description of each order that has ended wrongly. */
  async play(): Promise<string[]> {
    const random = this.#random
    const { hf, sleep, kill } = await this.#start()
    const workers = [await this.#startWorker(), await this.#startWorker()]
    const shop = defineShop(holdfast)
    let openWebhooks = this.#plans.length
    const customers = this.#plans.map(async (plan) => {
      const ids = await placeOrder(hf, shop, plan)
      const repeat = async (): Promise<void> => {
        if (plan.repeatsWebhook) await sleep(random.integer(0, WEBHOOK_MS)).then(() => placeOrder(hf, shop, plan))
        openWebhooks -= 1
      }
      const cancel = async (): Promise<void> => {
        await sleep(random.integer(0, random.pick([2, 5, ROUGH_ROUNDS]) * ROUND_MS))
        await cancelOrder(hf, plan, ids, this.#ledger)
      }
      await Promise.all([repeat(), plan.cancels !== 'nothing' && cancel()])
    })
    const cleanUp = (client: holdfast.Holdfast): Promise<unknown> =>
      random.pick(Object.values(CLEAN_UPS))(client, openWebhooks > 0 ? '1h' : 0)
    const recover = (): Promise<void> => random.pick(Object.values(RECOVERIES))(hf)
    const later = (work: () => Promise<unknown>) => sleep(random.integer(0, ROUND_MS)).then(work)
    const replaceWorker = async (): Promise<void> => {
      await workers.shift()?.kill()
      workers.push(await this.#startWorker())
    }
    const disturb = async (): Promise<void> => {
      for (let round = 0; round < ROUGH_ROUNDS; round += 1)
        await Promise.all([
          later(recover),
          later(() => cleanUp(hf)),
          random.chance(0.2) && later(replaceWorker),
          random.chance(0.2) && later(() => this.#killOperator(random.pick([RECOVERIES['redrive all'], cleanUp]))),
        ])
    }
    await Promise.all([...customers, disturb()])
    // The manual says to repeat a redrive that was killed.
    await RECOVERIES['redrive all'](hf)
    const settle = async (): Promise<void> => {
      for (let calm = 0; calm < 2; calm = (await isSettled(hf)) ? calm + 1 : 0) await sleep(ROUND_MS).then(recover)
    }
    await settle()
    // No dead letter is open now. A purge of the others must leave the key of every order that is still stored.
    const latest = await Promise.all(this.#plans.map((plan) => hf.getByIdempotencyKey(QUEUES.order, keyOf(plan))))
    await hf.purge(QUEUES.order, { state: 'dlq' })
    for (const [number, job] of latest.entries())
      if (job !== null && job.state !== 'dlq') await placeOrder(hf, shop, this.#plans[number])
    await settle()
    await Promise.all([kill(), ...workers.map((worker) => worker.kill())])
    return this.#plans.flatMap((plan) => judgeOrder(plan, this.#ledger.read(plan.number)))
  }

  #start(): Promise<Process> {
    return this.environment.startProcess({ logger: silent })
  }

  async #startWorker(): Promise<Process> {
    const process = await this.#start()
    const handlers = shopHandlers(holdfast, this.#ledger, () => process.sleep(this.#random.integer(0, 10)))
    await process.hf.worker({ handlers, concurrency: 4, lease: this.environment.lease, maxBlocked: 0 })
    return process
  }

  async #killOperator(work: (hf: holdfast.Holdfast) => Promise<unknown>): Promise<void> {
    const { hf, sleep, kill } = await this.#start()
    // The call fails or never returns.
    work(hf).catch(() => {})
    await sleep(this.#random.integer(0, ROUND_MS))
    await kill()
  }
}

async function isSettled(hf: holdfast.Holdfast): Promise<boolean> {
  const { counts } = await hf.stats()
  const { completed, cancelled, dlq } = counts
  const total = holdfast.JOB_STATES.reduce((sum, state) => sum + counts[state], 0)
  return total === completed + cancelled + dlq && (await openDeadLetters(hf)).length === 0
}
