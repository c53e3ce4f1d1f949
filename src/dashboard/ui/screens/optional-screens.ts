/** The screens and dialogs that many visits do not need. They load together, on demand. */
export { confirmAnswer } from '../job/approval-dialog.tsx'
export { confirmResumeLimit, NamedLimits } from '../parts/named-limits.tsx'
export { CauseScreen } from './cause.tsx'
export { OperationScreen } from './operation.tsx'
export { SchedulesScreen } from './schedules.tsx'
export { StreamsScreen } from './streams.tsx'
export { TopicsScreen } from './topics.tsx'
export { WorkersScreen } from './workers.tsx'
