// Runs one stress case in its own process, because reading a million jobs would block the other cases.
import { runCase } from './case.mjs'

// The listeners of the `exit` event stop the server and the workers.
for (const event of ['disconnect', 'SIGINT', 'SIGTERM']) process.once(event, () => process.exit(1))
process.send(await runCase(...JSON.parse(process.argv[2])), () => process.exit(0))
