/** Makes `count` calls of one kind without awaiting them or yielding. */
const CALLS = {
  emit: (ctx, index) => ctx.emit(index),
  log: (ctx, index) => ctx.log.info({ index }, 'line'),
  progress: (ctx, index) => ctx.progress(index),
  enqueue: (ctx, index) => ctx.enqueue('other', index, { queue: 'other' }),
  publish: (ctx, index) => ctx.publish('events', 'event', index),
  parents: (ctx) => ctx.parents(),
  step: (ctx, index) => ctx.step(`step:${index}`, () => index),
  sleep: (ctx, index) => ctx.sleep(`sleep:${index}`, '1h'),
}

export default function flood({ call, count }, ctx) {
  for (let index = 0; index < count; index += 1) CALLS[call](ctx, index)
}
