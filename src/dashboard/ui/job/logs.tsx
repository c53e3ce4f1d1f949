/** The "Logs" tab. It scrolls to new lines until the user scrolls up. */

import { useSignal } from '@preact/signals'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { Job, JobLogs } from '../../job-api.ts'
import { Select } from '../parts/form.tsx'
import { plural } from '../parts/format.ts'
import { Text } from '../parts/text.tsx'
import { Clock } from '../parts/time.tsx'
import { fetchOnce, isLive } from '../requests.ts'
import { jobApiPath } from '../routes.ts'

const EVERY_MS = 1_000
/** The page keeps at most this many lines, and drops the oldest first. */
const LINES_MAX = 2_000

const LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal']
const LEVEL_OPTIONS = { trace: 'All levels', info: 'Info and above', warn: 'Warnings and errors', error: 'Errors' }
/** The view counts as scrolled to the end within this many pixels. */
const END_MARGIN_PX = 24

const levelRank = (level: string): number => {
  const rank = LEVELS.indexOf(level)
  return rank === -1 ? LEVELS.indexOf('info') : rank
}

export function Logs({ job: { job } }: { job: Job }) {
  const { lines, errorMessage } = useLogLines(job.id, isTerminal(job.state))
  const level = useSignal('trace')
  const attempt = useSignal('')
  if (lines === null) return <p class="muted">{errorMessage ?? 'Loading logs…'}</p>
  if (lines.length === 0)
    return (
      <p class="muted">
        No logs yet. Lines written with <code>ctx.log</code> appear here.
      </p>
    )
  const attempts = [...new Set(lines.map((line) => String(line.attempt ?? '')))].filter((each) => each !== '')
  const visibleLines = lines.filter(
    (line) =>
      levelRank(line.level) >= levelRank(level.value) &&
      (attempt.value === '' || String(line.attempt) === attempt.value),
  )
  const levelOptions = Object.entries(LEVEL_OPTIONS)
  const attemptOptions = [
    ['', 'All attempts'] as const,
    ...attempts.map((number) => [number, `Attempt ${number}`] as const),
  ]
  return (
    <div class="logs">
      <div class="choices">
        <Select label="Level" value={level.value} options={levelOptions} onChange={(value) => (level.value = value)} />
        {attempts.length > 1 && (
          <Select
            label="Attempt"
            value={attempt.value}
            options={attemptOptions}
            onChange={(value) => (attempt.value = value)}
          />
        )}
        <span class="muted">
          {visibleLines.length === lines.length
            ? plural(lines.length, 'line')
            : `${visibleLines.length} of ${lines.length} lines`}
        </span>
        {errorMessage !== null && <span class="error-text">{errorMessage}</span>}
      </div>
      <Lines lines={visibleLines} />
    </div>
  )
}

function Lines({ lines }: { lines: readonly LogLine[] }) {
  const logBox = useRef<HTMLDivElement>(null)
  const isFollowing = useSignal(true)
  const scrollToEnd = (): void => {
    logBox.current?.scrollTo({ top: logBox.current.scrollHeight })
  }
  const lastLine = lines.at(-1)
  useLayoutEffect(() => {
    if (isFollowing.peek()) scrollToEnd()
  }, [lastLine, lines.length])
  const onScroll = ({ currentTarget }: { currentTarget: HTMLElement }): void => {
    const { scrollHeight, scrollTop, clientHeight } = currentTarget
    isFollowing.value = scrollHeight - scrollTop - clientHeight < END_MARGIN_PX
  }
  return (
    <div class="log-frame">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the log */}
      <div ref={logBox} class="log code" role="log" aria-label="Log" aria-live="off" tabIndex={0} onScroll={onScroll}>
        {lines.map((line, index) => (
          <Line key={index} line={line} />
        ))}
      </div>
      {!isFollowing.value && (
        <button type="button" class="button is-plain follow" onClick={scrollToEnd}>
          Follow ↓
        </button>
      )}
    </div>
  )
}

function Line({ line: { at, level, text, fields } }: { line: LogLine }) {
  const fieldEntries = Object.entries(fields)
  return (
    <p class={`is-${level}`}>
      <span class="muted">{at !== null && <Clock at={at} />}</span> <span class="level">{level}</span>{' '}
      <span>
        <Text>{text}</Text>
        {fieldEntries.length > 0 && (
          <span class="muted">
            {' '}
            <Text>{fieldEntries.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(' ')}</Text>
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
  const errorMessage = useSignal<string | null>(null)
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
      const response = await fetchOnce<JobLogs>(`${jobApiPath(id)}/logs${query}`).catch((error: Error) => error)
      if (isUnmounted) return
      const isError = response instanceof Error
      errorMessage.value = isError ? response.message : null
      if (!isError) {
        after = response.after
        if (lines.peek() === null || response.lines.length > 0)
          lines.value = [...(lines.peek() ?? []), ...response.lines].slice(-LINES_MAX)
        if (response.lines.length > 0) return poll()
        if (wasFinished) return
      }
      scheduleNextPoll()
    }
    const scheduleNextPoll = (): void => {
      timer = window.setTimeout(() => (document.hidden || !isLive.peek() ? scheduleNextPoll() : void poll()), EVERY_MS)
    }
    void poll()
    return () => {
      isUnmounted = true
      clearTimeout(timer)
    }
  }, [id])
  return { lines: lines.value, errorMessage: errorMessage.value }
}
