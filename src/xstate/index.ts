/** `holdfast/xstate`: runs an XState machine durably, with one stored instance per key. */
export type { StoredChild, StoredSnapshot } from '../entities/machine-state.ts'
export { defineMachine, type MachineDefinition, type MachineOptions } from './definition.ts'
export { type DurableActor, durableActor, type SnapshotWaitOptions, type StartOptions } from './durable-actor.ts'
export { type EventResult, handleMachine } from './handler.ts'
export { fromJob, jobContext } from './job-context.ts'
export type { LogicLike, MachineLike, PromiseLogic } from './portable-types.ts'
export type { DurableSubscription } from './subscription.ts'
export { type MachineTest, type SavedInstance, type TestMachineOptions, testMachine } from './test-machine.ts'
