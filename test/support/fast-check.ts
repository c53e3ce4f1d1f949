/** fast-check with the seed of this run. Imported directly, fast-check would choose a new seed in every run. */
import fc from 'fast-check'
import { seed } from './seeds.ts'

fc.configureGlobal({ seed })

export { fc }
