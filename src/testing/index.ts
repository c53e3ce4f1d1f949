/** `holdfast/testing`: what the tests of an application need. */
export type { Rehearsal, RehearseOptions } from './rehearsal.ts'
export { rehearse } from './rehearse.ts'
