/** The screens and dialogs of features that many applications do not use. They load together, on demand. */
export { confirmAnswer } from '../job/approval-dialog.tsx'
export { SchedulesScreen } from './schedules.tsx'
export { StreamsScreen } from './streams.tsx'
export { TopicsScreen } from './topics.tsx'
