/** The routes of the data API about jobs. */

import { showCauses } from './cause-look.ts'
import type { Route, Routes } from './context.ts'
import { ACT_ROUTES } from './job-acts.ts'
import { showJob, showLogs, showValues } from './job-detail.ts'
import { listJobs } from './job-list.ts'
import { showSteps, showStepValue } from './job-steps.ts'
import { OPERATION_ROUTES, resumeOperations } from './operations.ts'

/** Screens that are looked at sooner or later. */
const resuming =
  (route: Route): Route =>
  (asked) => {
    resumeOperations(asked)
    return route(asked)
  }

export const JOB_ROUTES: Routes = {
  'GET jobs': resuming(listJobs),
  'GET causes': resuming(showCauses),
  'GET jobs/:lane/:id': showJob,
  'GET jobs/:lane/:id/values': showValues,
  'GET jobs/:lane/:id/logs': showLogs,
  'GET jobs/:lane/:id/steps': showSteps,
  'GET jobs/:lane/:id/steps/:number': showStepValue,
  ...ACT_ROUTES,
  ...OPERATION_ROUTES,
}
