/** Loads the logs of a job, then polls for new lines until the job finishes. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import type { JobId } from '../../../core/job.ts'
import type { JobLogs } from '../../job-api.ts'
import { fetchOnce, isLive } from '../requests.ts'
import { jobPath } from '../routes.ts'

export type LogLine = JobLogs['lines'][number]

const EVERY_MS = 1_000
/** The page keeps at most this many lines, and drops the oldest first. */
const LINES_MAX = 2_000

/** `lines` is null until the first response arrives. */
export function useLogLines(id: JobId, hasFinished: boolean) {
  const lines = useSignal<readonly LogLine[] | null>(null)
  const problem = useSignal<string | null>(null)
  const isFinished = useRef(hasFinished)
  isFinished.current = hasFinished
  useEffect(() => {
    let isUnmounted = false
    let timer = 0
    let after: string | null = null
    const poll = async (): Promise<void> => {
      // The last lines are stored when the job finishes, so poll once more after that.
      const wasFinished = isFinished.current
      const query: string = after === null ? '' : `?after=${encodeURIComponent(after)}`
      const response = await fetchOnce<JobLogs>(`${jobPath(id).slice(1)}/logs${query}`).catch((error: Error) => error)
      if (isUnmounted) return
      const isError = response instanceof Error
      problem.value = isError ? response.message : null
      if (!isError) {
        after = response.after
        if (lines.peek() === null || response.lines.length > 0)
          lines.value = [...(lines.peek() ?? []), ...response.lines].slice(-LINES_MAX)
        if (response.lines.length > 0) return poll()
        if (wasFinished) return
      }
      wait()
    }
    const wait = (): void => {
      timer = window.setTimeout(() => (document.hidden || !isLive.peek() ? wait() : void poll()), EVERY_MS)
    }
    void poll()
    return () => {
      isUnmounted = true
      clearTimeout(timer)
    }
  }, [id])
  return { lines: lines.value, problem: problem.value }
}
