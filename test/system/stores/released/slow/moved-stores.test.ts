/** The checks of a release's stores also pass after `holdfast move`. `HOLDFAST_MOVE_RELEASE` selects the release. */
import { PREVIOUS } from '../../../../released/releases.mjs'
import { describeStores } from '../stores.suite.ts'

/** Each kind of store is the start of one route and the end of one. */
const ROUTES = { sqlite: ['postgres', 'redis', 'cluster', 'sqlite'], postgres: ['redis'], redis: ['postgres'] } as const

describeStores(process.env.HOLDFAST_MOVE_RELEASE ?? PREVIOUS.version, ROUTES)
