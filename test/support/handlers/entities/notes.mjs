// An entity whose state is a list. Its handlers run inline, in a thread and in a process.
import { EventEmitter, once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { defineEntity, defineJob, handleEntity, retry } from 'holdfast'

export const notes = defineEntity('notes', { initial: () => [], retry: retry.immediate(2) })
export const double = defineJob('double')

/** Changes the state, the timers and another entity. */
function changeEverything(text, ctx) {
  ctx.state.push(text)
  ctx.setTimer(text, '1h', 'add', `timer ${text}`)
  ctx.send(notes, 'copy', 'add', text)
}

const repeat = (length, call) => void Array.from({ length }, (_, index) => call(String(index)))

const MISTAKES = {
  'oversized state': (ctx) => ctx.state.push('x'.repeat(2 ** 20)),
  'function in the state': (ctx) => ctx.state.push(() => 1),
  'undefined state': (ctx) => Object.assign(ctx, { state: undefined }),
  'oversized message': (ctx) => ctx.send(notes, 'copy', 'add', 'x'.repeat(2 ** 20)),
  'oversized total': (ctx) => repeat(5, (key) => ctx.send(notes, key, 'add', 'x'.repeat(1e6))),
  'empty key': (ctx) => ctx.send(notes, '', 'add', 1),
  'reserved type': (ctx) => ctx.send(notes, 'copy', '$delete', null),
  'reserved timer': (ctx) => ctx.clearTimer('$idle'),
  'invalid time': (ctx) => ctx.setTimer('t', 'soon', 'add', 1),
  'too many sends': (ctx) => repeat(1_000, (key) => ctx.send(notes, key, 'add', 1)),
  'too many timers': (ctx) => repeat(1_000, (name) => ctx.setTimer(name, '1h', 'add', 1)),
  'change in a step': (ctx) => ctx.step('s', async () => ctx.state.push(await 1)),
  'send in a step': (ctx) => ctx.step('s', () => ctx.send(notes, 'copy', 'add', 1)),
}

export default handleEntity(notes, {
  add: (item, { state }) => state.push(item),
  fail({ text, attempts }, ctx) {
    changeEverything(text, ctx)
    if (ctx.attempt <= attempts) throw new Error('declined')
  },
  async hang(_, ctx) {
    changeEverything('hang', ctx)
    await ctx.progress('started')
    if (!ctx.signal.aborted) await new Promise((resolve) => ctx.signal.addEventListener('abort', resolve))
    // After a timeout, even a handler that returns must change nothing.
    if (ctx.signal.reason.code !== 'TIMEOUT') throw ctx.signal.reason
  },
  async workflow(_, ctx) {
    changeEverything('workflow', ctx)
    const length = await ctx.step('read', () => ctx.state.length)
    await ctx.sleep('nap', '10m')
    ctx.state.push(await ctx.invoke('double', double, length))
  },
  async mistake(name, ctx) {
    changeEverything(name, ctx)
    await MISTAKES[name](ctx)
  },
  /** The handler reads `ctx.state` before the functions start, and writes while they run. The first attempt fails. */
  async loadBesideSteps(isWrong, ctx) {
    const { state } = ctx
    const events = new EventEmitter()
    const call = (name) => {
      if (isWrong) state.push(name)
      events.emit(name)
      return once(events, 'stored')
    }
    const started = ctx.attempt === 1 ? Promise.all([once(events, 'a'), once(events, 'b')]) : Promise.resolve()
    const steps = Promise.all(['a', 'b'].map((name) => ctx.step(name, () => call(name))))
    ctx.state[0] = await started.then(() => setImmediate(`loaded in attempt ${ctx.attempt}`))
    events.emit('stored')
    await steps
    if (ctx.attempt === 1) throw new Error('declined')
  },
  async spread(_, ctx) {
    const { key, jobId, state, step, send } = { ...ctx }
    state.push(await step('key', () => key))
    send(notes, 'copy', 'add', jobId)
  },
  oddReply(_, ctx) {
    ctx.state.push('stored')
    return { url: new URL('https://example.com/'), method() {} }
  },
})
