/**
 * The entry point of a handler thread. It runs the tasks that piscina passes to it and returns their outcomes as data.
 * It never throws, so a rejection on the main thread means that the thread died. `src/actors/pool/handler-thread.ts`
 * starts it through piscina.
 */

import { MessageChannel, parentPort, workerData } from 'node:worker_threads'
import { decodeRun, type RunMessage } from '../src/actors/pool/run-message.ts'
import type { StoreThreadRequest } from '../src/backends/sqlite/connection/thread-messages.ts'
import { START_STORE_THREAD } from '../src/core/programs/start-helper.ts'
import { RUNTIME } from '../src/core/runtime.ts'
import type { PortMessage, RunReply } from './handler-protocol.ts'
import { MainChannel } from './main-channel.ts'
import type { DeclinedMessage, MemberData, MemberReply, MemberRequest, ThreadCommand } from './member-protocol.ts'
import { ModuleLoader } from './module-loader.ts'
import { ModuleRunner } from './module-runner.ts'
import { watchAddons } from './native-addons.ts'
import { capMessages, redirectThreadOutput, resetMessageCount } from './output-cap.ts'
import { StartedPrograms } from './started-programs.ts'
import { UncaughtErrors } from './uncaught-errors.ts'

// Captured before any handler module loads, because a module may replace `process.exit`.
const exit = process.exit.bind(process)

const channel = new MessageChannel()
redirectThreadOutput(workerData.holdfastOutput, () => channel.port1.postMessage({ type: 'printed' }))
const consumedLines = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
const mainChannel = new MainChannel(channel.port1, consumedLines)
const data = workerData as MemberData
const uncaught = new UncaughtErrors((message) => channel.port1.postMessage(message))
const loader = new ModuleLoader(data, mainChannel.metrics)
const programs = new StartedPrograms(data.id, (message) => channel.port1.postMessage(message))
const runner = new ModuleRunner(loader.loaded, mainChannel, programs)
const portMessage: PortMessage = { type: 'holdfast.port', port: channel.port2, consumedLines }
parentPort?.postMessage(portMessage, [channel.port2])
if (parentPort !== null) capMessages(parentPort)
watchAddons((message) => channel.port1.postMessage(message))
// In Bun and Deno, a port does not report that its other end has closed.
if (RUNTIME === 'Node')
  Reflect.set(globalThis, START_STORE_THREAD, (request: StoreThreadRequest) =>
    channel.port1.postMessage(request, [request.data.port]),
  )
// Under `node --watch`, Node reports each file that it loads through `process.send`, which a thread lacks.
if (process.env.WATCH_REPORT_DEPENDENCIES !== undefined)
  process.send = (message: unknown): boolean => {
    channel.port1.postMessage(message)
    return true
  }
// A handler may exit the thread while log lines are still buffered.
process.once('exit', () => mainChannel.flush())

/** piscina calls this for each task. */
export function onTask(message: MemberRequest | ThreadCommand | RunMessage): Promise<MemberReply | RunReply> | null {
  if (uncaught.isCrashing) {
    if (uncaught.crashKind === 'rejection' && !('type' in message))
      channel.port1.postMessage({ type: 'declined' } satisfies DeclinedMessage)
    // The worker learns the outcome when the thread exits.
    return new Promise(() => undefined)
  }
  uncaught.isEnabled = !('type' in message)
  resetMessageCount()
  if (!('type' in message)) return runner.run(decodeRun(message))
  if (message.type === 'start') return null
  return message.type === 'exit' ? exit() : loader.serve(message)
}
