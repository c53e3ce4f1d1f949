/** Sends random messages to the accounts of `bank.mjs`, and checks their final states against what was sent. */
import * as holdfast from 'holdfast'
import { defineBank, KINDS, OPENING_BALANCE } from './bank.mjs'
import type { SeededRandom } from './simulation/random.ts'

export const bank = defineBank(holdfast)

interface Account {
  readonly balance: number
  /** The message numbers of each sender, in the order in which they were handled. */
  readonly received: Readonly<Record<string, readonly number[]>>
  /** The number of deposits sent to each account. */
  readonly sent: Readonly<Record<string, number>>
  /** Timers are numbered from 1 to `count`. A withdrawn timer was replaced or cleared before it fired. */
  readonly timers: { readonly count: number; readonly fired: readonly number[]; readonly withdrawn: readonly number[] }
}

interface Send {
  readonly sender: string
  readonly number: number
  /** A send that failed or never returned may still have been stored. */
  isAccepted: boolean
}

export interface AuditReport {
  readonly violations: readonly string[]
  readonly totals: Readonly<Record<'accepted' | 'transfers' | 'crossQueue' | 'timersFired' | 'timersWithdrawn', number>>
}

const TIMER_NAMES = ['interest', 'statement']
const TIMER_DELAYS_MS = [1, 50, 500, 1_500]

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)
const oneTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

export class BankAudit {
  readonly #keys: readonly string[]
  readonly #sendsByKey: ReadonlyMap<string, Send[]>
  readonly #random: SeededRandom

  constructor(accountCount: number, random: SeededRandom) {
    this.#keys = oneTo(accountCount).map((number) => `${KINDS[number % KINDS.length]}-${number}`)
    this.#sendsByKey = new Map(this.#keys.map((key) => [key, []]))
    this.#random = random
  }

  /** Sends one random message. An account must handle the messages of one `sender` in call order. */
  async send(hf: holdfast.Holdfast, sender: string): Promise<void> {
    const key = this.#random.pick(this.#keys)
    const sends = this.#sendsByKey.get(key) ?? []
    const send: Send = { sender, number: sends.length + 1, isAccepted: false }
    sends.push(send)
    const { type, ...fields } = this.#randomMessage()
    await hf.entity(bank.entityOf(key), key).send(type, { ...fields, sender, number: send.number })
    send.isAccepted = true
  }

  #randomMessage() {
    const random = this.#random
    return random.pick([
      { type: 'transfer', to: random.pick(this.#keys), amount: random.integer(1, 100) },
      { type: 'setTimer', name: random.pick(TIMER_NAMES), delayMs: random.pick(TIMER_DELAYS_MS) },
      { type: 'clearTimer', name: random.pick(TIMER_NAMES) },
    ])
  }

  /** Call it when no job is unfinished. */
  async check(hf: holdfast.Holdfast): Promise<AuditReport> {
    const accounts = new Map<string, Account>()
    for (const key of this.#keys) {
      const entity = bank.entityOf(key)
      accounts.set(key, (await hf.entity(entity, key).state()) ?? entity.initial(key))
    }
    const violations = [...accounts].flatMap(([key, account]) => [
      ...checkReceived(key, account, [...(this.#sendsByKey.get(key) ?? []), ...depositsTo(key, accounts)]),
      ...checkTimers(key, account),
    ])
    const surplus = sum([...accounts.values()].map(({ balance }) => balance - OPENING_BALANCE))
    if (surplus !== 0) violations.unshift(`the total balance changed by ${surplus}`)
    return { violations, totals: this.#totals(accounts) }
  }

  #totals(accounts: ReadonlyMap<string, Account>): AuditReport['totals'] {
    const timers = [...accounts.values()].map((account) => account.timers)
    const routes = [...accounts].flatMap(([from, { sent }]) =>
      Object.entries(sent).map(([to, count]) => ({ count, isCrossQueue: bank.entityOf(from) !== bank.entityOf(to) })),
    )
    return {
      accepted: [...this.#sendsByKey.values()].flat().filter(({ isAccepted }) => isAccepted).length,
      transfers: sum(routes.map(({ count }) => count)),
      crossQueue: sum(routes.filter(({ isCrossQueue }) => isCrossQueue).map(({ count }) => count)),
      timersFired: sum(timers.map(({ fired }) => fired.length)),
      timersWithdrawn: sum(timers.map(({ withdrawn }) => withdrawn.length)),
    }
  }
}

const depositsTo = (key: string, accounts: ReadonlyMap<string, Account>): Send[] =>
  [...accounts].flatMap(([sender, { sent }]) =>
    oneTo(sent[key] ?? 0).map((number) => ({ sender, number, isAccepted: true })),
  )

/** Every accepted message is handled once, any other at most once, and those of one sender in order. */
function checkReceived(key: string, { received }: Account, sends: readonly Send[]): string[] {
  const senders = new Set([...Object.keys(received), ...sends.map(({ sender }) => sender)])
  return [...senders].flatMap((sender) => {
    const handled = received[sender] ?? []
    const expected = sends
      .filter((send) => send.sender === sender && (send.isAccepted || handled.includes(send.number)))
      .map(({ number }) => number)
    return handled.join() === expected.join() ? [] : `${key} handled [${handled}] from ${sender}, not [${expected}]`
  })
}

function checkTimers(key: string, { timers: { count, fired, withdrawn } }: Account): string[] {
  return oneTo(count).flatMap((number) => {
    const times = fired.filter((each) => each === number).length
    const expected = withdrawn.includes(number) ? 0 : 1
    return times === expected ? [] : `timer ${number} of ${key} fired ${times} time(s), not ${expected}`
  })
}
