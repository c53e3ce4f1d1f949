/** The stores of the releases before the previous one read the same, and their unfinished work continues. */
import { PREVIOUS, RELEASES } from '../../../../released/releases.mjs'
import { describeStores } from '../stores.suite.ts'

for (const release of RELEASES) if (release !== PREVIOUS) describeStores(release.commit)
