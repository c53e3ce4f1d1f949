// Runs the order machine. If a state is given, the process kills itself as soon as that state is stored.
import { durableActor, handleMachine } from 'holdfast/xstate'
import { order } from '../handlers/machines/crashing-order.mjs'
import { args, connect } from './store.mjs'

const hf = await connect()
const killIfReached = ({ value }) => value === args[0] && process.kill(process.pid, 'SIGKILL')
await durableActor(hf, order, 'k').subscribe(killIfReached).ready
await hf.worker({ handlers: [handleMachine(order)], lease: 1_000, reap: 100, poll: 50, maxBlocked: 0 })
