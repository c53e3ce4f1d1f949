/** The "Logs" tab. It scrolls to new lines until the user scrolls up. */
import { useSignal } from '@preact/signals'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { Job, JobLogs } from '../../job-api.ts'
import { plural } from '../parts/format.ts'
import { Text } from '../parts/text.tsx'
import { Clock } from '../parts/time.tsx'
import { fetchOnce, isLive } from '../requests.ts'
import { jobPath } from '../routes.ts'

const EVERY_MS = 1_000
/** The page keeps at most this many lines, and drops the oldest first. */
const LINES_MAX = 2_000

const LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal']
const CHOICES = { trace: 'All levels', info: 'Info and above', warn: 'Warnings and errors', error: 'Errors' } as const
/** The view counts as scrolled to the end within this many pixels. */
const END_MARGIN_PX = 24

const rankOf = (level: string): number => {
  const rank = LEVELS.indexOf(level)
  return rank === -1 ? LEVELS.indexOf('info') : rank
}

export function Logs({ job: { job } }: { job: Job }) {
  const { lines, problem } = useLogLines(job.id, isTerminal(job.state))
  const level = useSignal<keyof typeof CHOICES>('trace')
  const attempt = useSignal('')
  if (lines === null) return <p class="muted">{problem ?? 'Loading logs…'}</p>
  if (lines.length === 0)
    return (
      <p class="muted">
        No logs yet. Lines written with <code>ctx.log</code> appear here.
      </p>
    )
  const attempts = [...new Set(lines.map((line) => String(line.attempt ?? '')))].filter((each) => each !== '')
  const shown = lines.filter(
    (line) =>
      rankOf(line.level) >= rankOf(level.value) && (attempt.value === '' || String(line.attempt) === attempt.value),
  )
  return (
    <div class="logs">
      <div class="choices">
        <select
          aria-label="Level"
          value={level.value}
          onChange={(event) => (level.value = event.currentTarget.value as keyof typeof CHOICES)}
        >
          {Object.entries(CHOICES).map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
        {attempts.length > 1 && (
          <select
            aria-label="Attempt"
            value={attempt.value}
            onChange={(event) => (attempt.value = event.currentTarget.value)}
          >
            <option value="">All attempts</option>
            {attempts.map((each) => (
              <option key={each} value={each}>
                Attempt {each}
              </option>
            ))}
          </select>
        )}
        <span class="muted">
          {shown.length === lines.length ? plural(lines.length, 'line') : `${shown.length} of ${lines.length} lines`}
        </span>
        {problem !== null && <span class="error-text">{problem}</span>}
      </div>
      <Lines lines={shown} />
    </div>
  )
}

function Lines({ lines }: { lines: readonly LogLine[] }) {
  const box = useRef<HTMLDivElement>(null)
  const isFollowing = useSignal(true)
  const toEnd = (): void => {
    box.current?.scrollTo({ top: box.current.scrollHeight })
  }
  const last = lines.at(-1)
  useLayoutEffect(() => {
    if (isFollowing.peek()) toEnd()
  }, [last, lines.length])
  const onScroll = ({
    currentTarget: { scrollHeight, scrollTop, clientHeight },
  }: {
    currentTarget: HTMLElement
  }): void => {
    isFollowing.value = scrollHeight - scrollTop - clientHeight < END_MARGIN_PX
  }
  return (
    <div class="log-frame">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls is reached by keys */}
      <div ref={box} class="log code" role="log" aria-label="Log" aria-live="off" tabIndex={0} onScroll={onScroll}>
        {lines.map((line, index) => (
          <Line key={index} line={line} />
        ))}
      </div>
      {!isFollowing.value && (
        <button type="button" class="button is-plain follow" onClick={toEnd}>
          Follow ↓
        </button>
      )}
    </div>
  )
}

function Line({ line: { at, level, text, fields } }: { line: LogLine }) {
  const more = Object.entries(fields)
  return (
    <p class={`is-${level}`}>
      <span class="muted">{at !== null && <Clock at={at} />}</span> <span class="level">{level}</span>{' '}
      <span>
        <Text>{text}</Text>
        {more.length > 0 && (
          <span class="muted">
            {' '}
            <Text>{more.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(' ')}</Text>
          </span>
        )}
      </span>
    </p>
  )
}

type LogLine = JobLogs['lines'][number]

/** Loads the logs, then polls until the job finishes. `lines` is null until the first response arrives. */
function useLogLines(id: JobId, hasFinished: boolean) {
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
