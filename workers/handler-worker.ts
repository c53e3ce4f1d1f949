/**
 * The entry point of a handler thread. It runs the tasks that piscina passes to it and returns their outcomes as data.
 * It never throws, so a rejection on the main thread means that the thread died. `src/actors/pool/thread-host.ts`
 * starts it through piscina.
 */
import { MessageChannel, parentPort, workerData } from 'node:worker_threads'
import { decodeRun, type RunMessage } from '../src/actors/pool/run-message.ts'
import type { LoadMessage, LoadReply, PortMessage, RunReply, ThreadData, VoidMessage } from './handler-protocol.ts'
import { MainChannel } from './main-channel.ts'
import { ModuleRunner } from './module-runner.ts'
import { beginOutput, capMessages, capOutput } from './output-cap.ts'

capOutput()

const channel = new MessageChannel()
const consumedLines = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
const mainChannel = new MainChannel(channel.port1, consumedLines)
const runner = new ModuleRunner(workerData as ThreadData, mainChannel)
const portMessage: PortMessage = { type: 'holdfast.port', port: channel.port2, consumedLines }
parentPort?.postMessage(portMessage, [channel.port2])
if (parentPort !== null) capMessages(parentPort)
// A handler may exit the thread while log lines are still buffered.
process.once('exit', () => mainChannel.flush())

/** piscina calls this for each task. */
export function onTask(message: LoadMessage | RunMessage | VoidMessage): Promise<LoadReply | RunReply> {
  if (typeof message === 'number') return runner.tryLoad(message)
  if (message.length === 0) return Promise.resolve([0, undefined] as const)
  beginOutput()
  return runner.run(decodeRun(message))
}
