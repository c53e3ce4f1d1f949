/**
 * The replies in which stores differ by design, beyond their capabilities. Suites name no store and accept only one
 * result, so each such difference must be listed here. `column` is that of `SuiteContext`.
 */
export const traitsOf = (column: string) => ({
  /** A schedule and a queue cannot change atomically, so the store accepts a tick and enqueues its jobs later. */
  defersTickJobs: column === 'redis',
  /** The ack of a parent also releases a child in another queue. */
  releasesChildWithAck: column === 'sqlite' || column === 'postgres',
  /** An event in a transaction gets its offset only after the commit. */
  defersOffsets: column === 'postgres',
  /** A claim checks its byte limit only every four jobs. */
  checksBytesInGroups: (isLimited: boolean) => column === 'redis' || (column === 'sqlite' && !isLimited),
})
