/** Runs the suites in this folder on the store of the current Vitest project. */
import { describeFeature } from '../../support/suites/feature.ts'

await describeFeature(import.meta.glob('./*.suite.ts', { eager: true }))
