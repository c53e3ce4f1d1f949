/** The log of a job as it grows: what is there first, then what comes, as long as the job has not ended. */
import { useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import type { JobId } from '../../../core/job.ts'
import type { JobLines } from '../../job-api.ts'
import { askOnce, isLive } from '../requests.ts'
import { jobPath } from '../routes.ts'

export type LogLine = JobLines['lines'][number]

const EVERY_MS = 1_000
/** What a page can hold; a job that writes more has the newest. */
const LINES_MAX = 2_000

/** `lines` null: not known yet. */
export function useLogLines(id: JobId, hasEnded: boolean) {
  const lines = useSignal<readonly LogLine[] | null>(null)
  const problem = useSignal<string | null>(null)
  const isOver = useRef(hasEnded)
  isOver.current = hasEnded
  useEffect(() => {
    let isGone = false
    let timer = 0
    let after: string | null = null
    const look = async (): Promise<void> => {
      // What a handler said last comes with the end of the job: one more look after that.
      const wasOver = isOver.current
      const query: string = after === null ? '' : `?after=${encodeURIComponent(after)}`
      const answer = await askOnce<JobLines>(`${jobPath(id).slice(1)}/logs${query}`).catch((error: Error) => error)
      if (isGone) return
      const isBad = answer instanceof Error
      problem.value = isBad ? answer.message : null
      if (!isBad) {
        after = answer.after
        if (lines.peek() === null || answer.lines.length > 0)
          lines.value = [...(lines.peek() ?? []), ...answer.lines].slice(-LINES_MAX)
        if (answer.lines.length > 0) return look()
        if (wasOver) return
      }
      wait()
    }
    const wait = (): void => {
      timer = window.setTimeout(() => (document.hidden || !isLive.peek() ? wait() : void look()), EVERY_MS)
    }
    void look()
    return () => {
      isGone = true
      clearTimeout(timer)
    }
  }, [id])
  return { lines: lines.value, problem: problem.value }
}
