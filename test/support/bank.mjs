// A bank of entities for the fault tests. Each account records in its state what it has received, sent and scheduled.
// bank-audit.ts checks these records. It is JavaScript because child processes load it too.

/** Each kind of account has its own queue, so a transfer between two kinds crosses queues. */
export const KINDS = ['checking', 'savings']
export const OPENING_BALANCE = 1_000

const initial = () => ({
  balance: OPENING_BALANCE,
  received: {},
  sent: {},
  timers: { count: 0, pending: {}, fired: [], withdrawn: [] },
})

function recordReceived({ received }, { sender, number }) {
  received[sender] = [...(received[sender] ?? []), number]
}

function recordWithdrawn({ timers }, name) {
  if (name in timers.pending) timers.withdrawn.push(timers.pending[name])
  delete timers.pending[name]
}

const messageHandlers = (entityOf) => ({
  transfer(message, ctx) {
    const { to, amount } = message
    recordReceived(ctx.state, message)
    ctx.state.balance -= amount
    ctx.state.sent[to] = (ctx.state.sent[to] ?? 0) + 1
    ctx.send(entityOf(to), to, 'deposit', { sender: ctx.key, number: ctx.state.sent[to], amount })
  },
  deposit(message, { state }) {
    recordReceived(state, message)
    state.balance += message.amount
  },
  setTimer(message, ctx) {
    const { name, delayMs } = message
    const { timers } = ctx.state
    recordReceived(ctx.state, message)
    recordWithdrawn(ctx.state, name)
    timers.count += 1
    timers.pending[name] = timers.count
    ctx.setTimer(name, delayMs, 'timerFired', { name, number: timers.count })
  },
  clearTimer(message, ctx) {
    recordReceived(ctx.state, message)
    recordWithdrawn(ctx.state, message.name)
    ctx.clearTimer(message.name)
  },
  timerFired({ name, number }, { state: { timers } }) {
    timers.fired.push(number)
    if (timers.pending[name] === number) delete timers.pending[name]
  },
})

/** Takes the exports of the build under test. The key of an account is its kind, a hyphen and a number. */
export function defineBank({ defineEntity, handleEntity, retry }) {
  const options = { initial, retry: retry.fixed(1_000, 20), maxCrashes: 1_000 }
  const entities = new Map(KINDS.map((kind) => [kind, defineEntity(kind, { ...options, queue: kind })]))
  const entityOf = (account) => entities.get(account.split('-')[0])

  /** `afterChanges` runs at the end of each handler. If it throws, the changes of that attempt must be discarded. */
  function handlers(afterChanges) {
    const entries = Object.entries(messageHandlers(entityOf)).map(([type, change]) => [
      type,
      async (message, ctx) => {
        change(message, ctx)
        await afterChanges(ctx)
      },
    ])
    return [...entities.values()].map((entity) => handleEntity(entity, Object.fromEntries(entries)))
  }
  return { entityOf, handlers }
}
