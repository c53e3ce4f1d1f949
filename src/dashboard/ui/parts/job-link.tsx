/** A job by the end of its id, which is what tells it from others; the whole id is there on hover and for a press. */
import { jobPath, to } from '../routes.ts'

const SHOWN = 6

export const shortId = (id: string): string => `…${id.slice(-SHOWN)}`

export const JobLink = ({ id }: { id: string }) => (
  <a class="job-id" href={to(jobPath(id))} title={id}>
    <code>{shortId(id)}</code>
  </a>
)
