/**
 * `hf.dashboard()`: checks its options and gives a function from a web request to its response. Page and routes are loaded with the first
 * request; all dashboards of a client share them, and one look at the store.
 */
import type { Logger } from '../../core/telemetry.ts'
import type { Served } from './client.ts'
import { type DashboardOptions, parseDashboardOptions } from './options.ts'
import type { DashboardServer } from './server.ts'

/**
 * Answers a request of the dashboard. It never rejects. `from.address` is the address of whoever asks, where the server knows it; what frameworks
 * give beside a request does no harm. Responses are not compressed unless `from.compress` is true, as it is in the adapters.
 */
export type DashboardHandler = (request: Request, from?: unknown) => Promise<Response>

export interface DashboardClient {
  /**
   * The dashboard of this store as a function from a web request to its response, for `toNodeHandler` of `holdfast/node` and for every framework
   * that has such requests. Throws INVALID_ARGUMENT naming the option. Without `authorize` only this machine is answered.
   */
  dashboard(options?: DashboardOptions): DashboardHandler
}

export function dashboards(served: Served, logger: Logger): DashboardClient['dashboard'] {
  let server: Promise<DashboardServer> | null = null
  return (options = {}) => {
    const settings = parseDashboardOptions(options)
    return async (request, from) => {
      server ??= import('./server.ts').then((module) => new module.DashboardServer(served, logger))
      // Some frameworks, such as Next.js, drop the Content-Encoding header of a response and keep its bytes.
      const compress = typeof from === 'object' && from !== null && 'compress' in from && from.compress === true
      return (await server).answer(request, { settings, address: addressIn(from), compress })
    }
  }
}

function addressIn(from: unknown): string | null {
  const address = typeof from === 'object' && from !== null && 'address' in from ? from.address : null
  return typeof address === 'string' ? address : null
}
