/**
 * A timeline of a job's attempts, with the wait before each attempt and its outcome. The `q` key draws waits to scale.
 */
import { signal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import type { AttemptRecord } from '../../../core/job.ts'
import type { Job } from '../../job-api.ts'
import { storeNow, storeTime } from '../clock.ts'
import { useShortcuts } from '../keys.ts'
import { span } from '../parts/format.ts'
import { StateIcon } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { type WaterfallRow, waterfallOf } from './waterfall.ts'

/** The minimum width of a bar, as a fraction of the timeline, that has room for a label. */
const LABEL_WIDTH_MIN = 0.14
const SHOWN_MAX = 30

const isToScale = signal(false)
const toggle = (): void => {
  isToScale.value = !isToScale.value
}

const OUTCOMES = {
  running: { state: 'running', word: 'running' },
  succeeded: { state: 'completed', word: 'completed' },
  failed: { state: 'dlq', word: 'failed' },
  crashed: { state: 'dlq', word: 'worker lost' },
  cancelled: { state: 'cancelled', word: 'cancelled' },
  released: { state: 'queued', word: 'released' },
} as const satisfies Record<AttemptRecord['outcome'], object>

export function Attempts({ job: { job, attempts, explanation } }: { job: Job }) {
  useShortcuts({ q: { description: 'Toggle drawing waits to scale', run: toggle } })
  if (attempts.length === 0) return null
  const { createdAt, finishedAt } = job
  const nowMs = finishedAt ?? storeTime.value ?? storeNow()
  const { rows, waitedMs, ranMs } = waterfallOf({ attempts, createdAt, finishedAt, nowMs, isToScale: isToScale.value })
  // Runs that ended in a suspension are not recorded as attempts. Their time falls between attempts, but counts as
  // running time.
  const betweenMs = Math.min(waitedMs, explanation.steps?.suspended.processingMs ?? 0)
  const shown = rows.slice(-SHOWN_MAX)
  const isShortened = rows.some(({ wait }) => wait.isShortened)
  return (
    <section class="attempts" aria-label="Attempts">
      <header>
        <h2>Attempts</h2>
        <p class="muted">
          {span(waitedMs + ranMs)} total: {span(waitedMs - betweenMs)} waiting, {span(ranMs + betweenMs)} running
        </p>
        {(isShortened || isToScale.value) && (
          <button type="button" class="button is-plain" aria-pressed={isToScale.value} onClick={toggle}>
            Show waits to scale
          </button>
        )}
      </header>
      {rows.length > shown.length && <p class="muted">{rows.length - shown.length} earlier attempts are not shown</p>}
      <ol>
        {shown.map((row) => (
          <AttemptRow key={row.attempt?.leaseEpoch ?? 'next'} row={row} />
        ))}
      </ol>
    </section>
  )
}

function AttemptRow({ row: { attempt, wait, run } }: { row: WaterfallRow }) {
  const omitted = attempt?.omittedBefore ?? 0
  return (
    <>
      {omitted > 0 && <li class="omitted muted">{omitted} more attempts were not retained</li>}
      <li>
        {attempt === null ? <span class="outcome muted">next</span> : <Outcome attempt={attempt} />}
        <span class="worker muted">{attempt && <Text>{attempt.workerId}</Text>}</span>
        <span class="duration">
          {run !== null && <b>{run.isKnown ? span(run.ms) : `up to ${span(run.ms)}`}</b>}
          <span class="muted"> waited {span(wait.ms)}</span>
        </span>
        <span class="track" aria-hidden="true">
          <Bar kind={wait.isShortened ? 'wait is-cut' : 'wait'} at={wait}>
            {wait.isShortened && (
              <>
                <s />
                {wait.width >= LABEL_WIDTH_MIN && span(wait.ms)}
                <s />
              </>
            )}
          </Bar>
          {run !== null && attempt !== null && <Bar kind={`run is-${OUTCOMES[attempt.outcome].state}`} at={run} />}
        </span>
      </li>
    </>
  )
}

function Outcome({ attempt: { attempt, outcome, failure } }: { attempt: AttemptRecord }) {
  const { state, word } = OUTCOMES[outcome]
  return (
    <span class={`outcome is-${state}`}>
      <span class="muted">{attempt}</span>
      <StateIcon state={state} size={14} />
      <span class="label">{failure === null ? word : <Text>{failure.code}</Text>}</span>
    </span>
  )
}

interface BarProps {
  readonly kind: string
  readonly at: { readonly from: number; readonly width: number }
  readonly children?: ComponentChildren
}

export const Bar = ({ kind, at: { from, width }, children }: BarProps) => (
  <i class={kind} style={{ left: `${from * 100}%`, width: `${width * 100}%` }}>
    {children}
  </i>
)
