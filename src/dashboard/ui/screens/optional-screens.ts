/** The screens of features that many applications do not use. They load together, on demand. */
export { SchedulesScreen } from './schedules.tsx'
export { StreamsScreen } from './streams.tsx'
export { TopicsScreen } from './topics.tsx'
