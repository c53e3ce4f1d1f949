/** Handlers that use `ctx.emit`, selected by `input.scene`. They run inline, in threads and in processes. */
import { setImmediate } from 'node:timers/promises'

const MEBIBYTE = 1024 * 1024

const SCENES = {
  values({ values }, ctx) {
    for (const value of values) ctx.emit(value)
  },
  /** Never yields and never awaits. */
  burst({ count }, ctx) {
    for (let index = 0; index < count; index += 1) ctx.emit(index)
  },
  async paced({ count }, ctx) {
    for (let index = 0; index < count; index += 1) {
      await ctx.emit(index)
      if (index % 20 === 0) await setImmediate()
    }
  },
  mutated(_, ctx) {
    const value = { count: 1 }
    ctx.emit(value)
    value.count = 2
    ctx.emit(value)
  },
  /** Blocks its thread until the worker terminates it. */
  blocking(_, ctx) {
    ctx.emit('first')
    ctx.emit('second')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  },
  async workflow(_, ctx) {
    ctx.emit('start')
    await ctx.step('one', () => void ctx.emit('in one'))
    // Enough values for a thread to batch the last ones.
    for (let index = 0; index < 300; index += 1) ctx.emit(index)
    const approval = ctx.waitFor('first', { timeout: '1d' })
    ctx.emit('waiting')
    await approval
    ctx.emit('resumed')
    await ctx.waitFor('second', { timeout: '1d' })
    await ctx.waitFor('third', { timeout: '1d' })
    await ctx.step('two', () => void ctx.emit('in two'))
    ctx.emit('end')
  },
  unserializable(_, ctx) {
    ctx.emit('before')
    ctx.emit({ callback() {} })
    ctx.emit('after')
  },
  async oversized(_, ctx) {
    ctx.emit('before')
    await ctx.emit('x'.repeat(MEBIBYTE + 1)).catch(() => undefined)
  },
  /** Emits about 17 MiB without awaiting. */
  overflow(_, ctx) {
    for (let index = 0; index < 34; index += 1) ctx.emit('x'.repeat(MEBIBYTE / 2 - 3))
  },
}

export default (input, ctx) => SCENES[input.scene](input, ctx)
