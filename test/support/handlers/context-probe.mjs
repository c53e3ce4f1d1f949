/** A handler that reports how its `ctx` behaves. The same function runs inline, in a thread and in a process. */
const definition = (fields) => ({
  type: 'child',
  queue: 'children',
  input: null,
  output: null,
  retry: null,
  timeoutMs: null,
  maxCrashes: 3,
  keepResultMs: null,
  leaseMs: null,
  ...fields,
})
const withSchema = (validate) => definition({ input: { '~standard': { version: 1, vendor: 'test', validate } } })
const issues = { issues: [{ message: 'expected a number', path: [{ key: 'n' }] }] }
const broken = () => {
  throw new Error('broken')
}

const INVALID_ENQUEUES = {
  'rejected by the schema': [withSchema(() => issues), { n: 'one' }],
  'rejected by an async schema': [withSchema(async () => issues), { n: 'one' }],
  'schema throws': [withSchema(broken), {}],
  'schema returns nothing': [withSchema(() => undefined), {}],
  'no job': [null, {}],
  'not a job definition': [{}, {}],
  'empty type name': ['', {}],
  'function in the input': ['child', { callback: broken }],
  'class instance in the input': ['child', { pattern: /x/ }],
  'unknown option': ['child', {}, { prio: 1 }],
  'option out of range': ['child', {}, { priority: 0.5 }],
  'retry function': ['child', {}, { retry: broken }],
  'key function throws': [definition({ topic: 'orders', key: broken }), {}],
  'topic without a key': [definition({ topic: 'orders' }), {}],
}

export default async function probe(_input, ctx) {
  const errors = {}
  for (const [name, args] of Object.entries(INVALID_ENQUEUES)) {
    errors[name] = await ctx.enqueue(...args).then(
      () => 'accepted',
      (error) => ({ name: error.name, code: error.code, message: error.message, details: error.details }),
    )
  }
  const { jobId, progress } = { ...ctx }
  return { errors, isSpreadable: jobId === ctx.jobId && typeof progress === 'function' }
}
