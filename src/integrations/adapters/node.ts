/**
 * `holdfast/node`: serves the dashboard from `node:http` and compatible servers.
 *
 * `createServer(dashboard(hf, { authorize }))`
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { connectStyle, type HasDashboard, type MountOptions } from './mount.ts'

export type { MountOptions } from './mount.ts'
export { toNodeHandler, type WebHandler } from './node-handler.ts'

export const dashboard = <Incoming extends IncomingMessage = IncomingMessage>(
  hf: HasDashboard,
  options: MountOptions<Incoming> = {},
): ((incoming: Incoming, outgoing: ServerResponse) => void) => connectStyle(hf, options)
