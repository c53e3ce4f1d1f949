/** The route table for jobs, dead letters and bulk operations. */

import type { Routes } from '../context.ts'
import { showCauses } from '../dead-letters/cause-scan.ts'
import { GRAPH_ROUTES } from '../graph/graph-routes.ts'
import { OPERATION_ROUTES } from '../operations/operations.ts'
import { ACTION_ROUTES } from './job-actions.ts'
import { showJob, showLogs, showOutput, showSteps, showStepValue, showValues } from './job-detail.ts'
import { enqueueJob } from './job-enqueue.ts'
import { listJobs } from './job-list.ts'

export const JOB_ROUTES: Routes = {
  'GET jobs': listJobs,
  'POST jobs': enqueueJob,
  'GET causes': showCauses,
  'GET jobs/:queue/:id': showJob,
  'GET jobs/:queue/:id/values': showValues,
  'GET jobs/:queue/:id/logs': showLogs,
  'GET jobs/:queue/:id/output': showOutput,
  'GET jobs/:queue/:id/steps': showSteps,
  'GET jobs/:queue/:id/steps/:number': showStepValue,
  ...GRAPH_ROUTES,
  ...ACTION_ROUTES,
  ...OPERATION_ROUTES,
}
