/** Loaded by `scripts/find-services.mjs`. It finds the services at load time, because its loader closes afterwards. */
import { findService, findServices } from './services.ts'

const set = process.argv[2] ?? 'all'

export const services = await findServices(set)

// Their tests find these again, but must not be the ones to install them.
if (set !== 'core') for (const name of ['pgbouncer', 'promtool', 'amtool'] as const) await findService(name)
