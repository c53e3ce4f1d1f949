// Runs one case as the first process of its sandbox, and sends the result to `run.mjs`.
import { casesOf } from './cases.mjs'
import { COMPARISONS } from './compare/compare.mjs'
import { openRouter } from './hosts/hosts.mjs'
import { SETUPS } from './stores/setups.mjs'

// The first process of a namespace gets only the signals that it handles.
for (const event of ['disconnect', 'SIGINT', 'SIGTERM']) process.once(event, () => process.exit(1))
const { name, setup, seed, entry } = JSON.parse(process.argv[2])
const cases = [...casesOf([seed ?? 0]), ...COMPARISONS]
const { run, storeOptions } = cases.find((each) => each.name === name && each.setup === setup)
await openRouter()
const { open, mayLoseIn } = SETUPS[setup]
const result = await run({ entry, store: await open(storeOptions), mayLoseIn })
process.send(result, () => process.exit(0))
