// Serves a dashboard and prints its port. It is killed after storing a given number of jobs, before the reply arrives.
import { createServer } from '../http-server.mjs'
import { importBuilt } from './built.mjs'
import { args, openRaw, say } from './store.mjs'

const [{ connectWith }, { systemClock, systemTimers }, { systemRandom }, { dashboard }] = await Promise.all(
  ['client/client', 'core/clock', 'core/random', 'integrations/adapters/node'].map(importBuilt),
)
let left = Number(args[0])
const backend = await openRaw()
const { call } = backend
backend.call = async (type, request) => {
  const reply = await call.call(backend, type, request)
  if (type === 'job.enqueue') left -= request.jobs.length
  if (left <= 0) process.kill(process.pid, 'SIGKILL')
  return reply
}
const hf = connectWith({ clock: systemClock, timers: systemTimers, random: systemRandom, backend })
const server = createServer(dashboard(hf, { authorize: () => 'act' })).listen(0, '127.0.0.1', () =>
  say('port', server.address().port),
)
