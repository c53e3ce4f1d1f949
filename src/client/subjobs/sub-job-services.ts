/** Assembles the parts of a client that run sub-jobs: the service for its handlers, and the handlers of the triggers. */

import type { SubJobService } from '../../actors/attempt/steps/sub-job-service.ts'
import type { TriggerHandlers } from '../../actors/features/dependencies/triggers.ts'
import type { JobId } from '../../core/job.ts'
import { type Group, subJobIds } from '../../rules/steps/sub-jobs.ts'
import { GroupEnqueue, type GroupEnqueueContext } from './group-enqueue.ts'
import { readOutcome } from './group-results.ts'
import { GroupStore, type GroupStoreContext } from './group-store.ts'
import { GroupTriggers } from './group-triggers.ts'
import { SubJobTree, type SubJobTreeContext } from './sub-job-tree.ts'
import { waitingGroups } from './waiting-groups.ts'

export interface SubJobsContext extends GroupEnqueueContext, GroupStoreContext, SubJobTreeContext {
  readonly unpin: (ids: readonly JobId[]) => void
}

export interface SubJobs {
  readonly service: SubJobService
  readonly triggers: TriggerHandlers
  readonly tree: SubJobTree
  /** Signals the caller that the group has finished. */
  readonly resumeCaller: (group: Group) => Promise<unknown>
  /** Checks every group that a caller is waiting for, one page of jobs at a time. Yields the number of callers. */
  readonly advanceGroups: () => AsyncIterator<number>
}

export function createSubJobs(context: SubJobsContext): SubJobs {
  const store = new GroupStore(context)
  const tree = new SubJobTree(store, context)
  const groups = new GroupTriggers(store, tree, context.unpin, () => context.backend.serverChanges)
  const results = { backend: context.backend, payloadBytesMax: context.definition.payloadBytesMax }
  return {
    service: {
      prepare: (caller, request) => new GroupEnqueue(caller, request, context),
      admit: (caller, head) => context.overdraft.admitWorkflow(caller, head),
      register: (group) => store.register(group),
      advance: (group) => groups.advance(group),
      cancel: (group) => store.cancel(group, subJobIds(group)),
      readOutcome: (call, method, failedId) => readOutcome(call, method, failedId, results),
    },
    triggers: { subjob: groups.subjob, caller: groups.caller },
    tree,
    resumeCaller: (group) => store.resumeCaller(group, undefined),
    async *advanceGroups() {
      for await (const callers of waitingGroups(context.backend)) {
        await Promise.all(callers.flat().map((group) => groups.advance(group)))
        yield callers.length
      }
    },
  }
}
