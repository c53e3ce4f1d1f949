/** A link to a job that shows only the last characters of its ID. The tooltip has the full ID. */
import { jobPath, to } from '../routes.ts'

const SHOWN = 6

export const shortId = (id: string): string => `…${id.slice(-SHOWN)}`

export const JobLink = ({ id }: { id: string }) => (
  <a class="job-id" href={to(jobPath(id))} title={id}>
    <code>{shortId(id)}</code>
  </a>
)
