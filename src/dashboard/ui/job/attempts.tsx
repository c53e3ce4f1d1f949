/** The attempts of a job on a line of time, with what each waited for and how it ended. `q` shows waits as long as they were. */
import { signal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import type { AttemptRecord } from '../../../core/job.ts'
import type { Job } from '../../job-api.ts'
import { second, storeNow } from '../clock.ts'
import { useKeys } from '../keys.ts'
import { span } from '../parts/format.ts'
import { StateSign } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { type WaterfallRow, waterfallOf } from './waterfall.ts'

/** Of the picture: narrower ones have no room for words. */
const TOLD_FROM = 0.14
const SHOWN_MAX = 30

const isTrue = signal(false)
const toggle = (): void => {
  isTrue.value = !isTrue.value
}

const OUTCOMES = {
  running: { state: 'running', word: 'running' },
  succeeded: { state: 'completed', word: 'completed' },
  failed: { state: 'dlq', word: 'failed' },
  crashed: { state: 'dlq', word: 'worker lost' },
  cancelled: { state: 'cancelled', word: 'cancelled' },
  released: { state: 'queued', word: 'given back' },
} as const satisfies Record<AttemptRecord['outcome'], object>

export function Attempts({ job: { job, attempts, explanation } }: { job: Job }) {
  useKeys({ q: { says: 'waits as long as they were, or short', does: toggle } })
  if (attempts.length === 0) return null
  const { createdAt, finishedAt } = job
  const nowMs = finishedAt ?? second.value ?? storeNow()
  const { rows, waitedMs, ranMs } = waterfallOf({ attempts, createdAt, finishedAt, nowMs, isTrue: isTrue.value })
  // Runs that ended in a wait are no attempts, and lie in the time between them.
  const betweenMs = Math.min(waitedMs, explanation.steps?.suspended.processingMs ?? 0)
  const shown = rows.slice(-SHOWN_MAX)
  const isCut = rows.some(({ wait }) => wait.isCut)
  return (
    <section class="attempts" aria-label="Attempts">
      <header>
        <h2>Attempts</h2>
        <p class="second">
          {span(waitedMs + ranMs)} in all: {span(waitedMs - betweenMs)} waiting, {span(ranMs + betweenMs)} at work
        </p>
        {(isCut || isTrue.value) && (
          <button type="button" class="button is-plain" aria-pressed={isTrue.value} onClick={toggle}>
            Waits in full length
          </button>
        )}
      </header>
      {rows.length > shown.length && <p class="second">{rows.length - shown.length} earlier ones are not drawn</p>}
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
      {omitted > 0 && <li class="omitted second">{omitted} more are no longer kept</li>}
      <li>
        {attempt === null ? <span class="outcome second">next</span> : <Outcome attempt={attempt} />}
        <span class="worker second">{attempt && <Text>{attempt.workerId}</Text>}</span>
        <span class="took">
          {run !== null && <b>{run.isKnown ? span(run.ms) : `up to ${span(run.ms)}`}</b>}
          <span class="second"> waited {span(wait.ms)}</span>
        </span>
        <span class="track" aria-hidden="true">
          <Bar kind={wait.isCut ? 'wait is-cut' : 'wait'} at={wait}>
            {wait.isCut && (
              <>
                <s />
                {wait.width >= TOLD_FROM && span(wait.ms)}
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
      <span class="second">{attempt}</span>
      <StateSign state={state} size={14} />
      <span class="told">{failure === null ? word : <Text>{failure.code}</Text>}</span>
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
