/**
 * `holdfast/express`: mounts the dashboard in Express.
 *
 * `app.use('/jobs', dashboard(hf, { authorize: (_, req) => (req.user?.isAdmin ? 'act' : null) }))`
 */
import type { ServerResponse } from 'node:http'
import { connectStyle, type HasDashboard, type MountedRequest, type MountOptions } from './mount.ts'

export type { MountOptions } from './mount.ts'

export const dashboard = <Incoming extends MountedRequest = MountedRequest>(
  hf: HasDashboard,
  options: MountOptions<Incoming> = {},
): ((incoming: Incoming, outgoing: ServerResponse) => void) => connectStyle(hf, options)
