/**
 * `holdfast/nest`: mounts the dashboard in NestJS. Call `app.use('/jobs', dashboard(hf, { authorize }))` in `main.ts`,
 * or call the handler from a controller to put it behind guards.
 */
import type { ServerResponse } from 'node:http'
import { connectStyle, type HasDashboard, type MountedRequest, type MountOptions } from './mount.ts'

export type { MountOptions } from './mount.ts'

export const dashboard = <Incoming extends MountedRequest = MountedRequest>(
  hf: HasDashboard,
  options: MountOptions<Incoming> = {},
): ((incoming: Incoming, outgoing: ServerResponse) => void) => connectStyle(hf, options)
