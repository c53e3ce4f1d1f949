/** The icon, label and colour of each job state. Colour is never the only indicator. */
import type { ComponentChildren } from 'preact'
import type { JobState, JobWait, WaitFilter } from '../../../core/job.ts'

export const STATE_LABELS: Readonly<Record<JobState, string>> = {
  waiting: 'waiting for parent',
  scheduled: 'waiting for event or time',
  queued: 'ready',
  running: 'running',
  retry_wait: 'retrying',
  completed: 'completed',
  cancelled: 'cancelled',
  dlq: 'dead letter',
}

export const WAIT_LABELS: Readonly<Record<WaitFilter, string>> = {
  approval: 'waiting for approval',
  signal: 'waiting for signal',
  callback: 'waiting for callback',
  event: 'waiting for event',
  sub_job: 'waiting for sub-job',
  backoff: 'waiting to retry a step',
  sleep: 'waiting to wake up',
  start_time: 'waiting for start time',
  parent: 'waiting for parent',
  turn: 'waiting for its turn',
}

type Waits = readonly JobWait[] | undefined

/** Names the first wait, which is the most likely to need a person. */
export const waitLabel = (waits: Waits): string | undefined =>
  waits?.[0] && WAIT_LABELS[waits[0].reason ?? waits[0].kind]

const ICONS: Readonly<Record<JobState, ComponentChildren>> = {
  waiting: <path d="M8 2.5 13.5 8 8 13.5 2.5 8z" />,
  scheduled: <path d="M8 2.500a5.5 5.5 0 1 1 0 11 5.5 5.5 0 0 1 0-11M8 5v3.300l2 1.2" />,
  queued: <circle cx="8" cy="8" r="5.3" />,
  running: (
    <>
      <circle cx="8" cy="8" r="5.3" />
      <path class="filled" d="M8 2.700a5.3 5.3 0 0 1 0 10.600z" />
    </>
  ),
  retry_wait: <path d="M13 8a5 5 0 1 1-1.6-3.700M13.2 1.800v3h-3" />,
  completed: <path d="m2.8 8.6 3.5 3.5 7-8" />,
  cancelled: (
    <>
      <circle cx="8" cy="8" r="5.5" />
      <path d="m4.2 4.2 7.6 7.6" />
    </>
  ),
  dlq: (
    <>
      <path class="filled" d="M5.2 1.500h5.600l3.7 3.700v5.600l-3.7 3.700H5.200l-3.7-3.700V5.200z" />
      <path class="cut" d="m5.7 5.7 4.6 4.600m0-4.6-4.6 4.6" />
    </>
  ),
}

/** The icon alone, for use next to an existing label. */
export function StateIcon({ state, size = 16 }: { state: JobState; size?: number }) {
  return (
    <svg class={`icon state-icon is-${state}`} width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
      {ICONS[state]}
    </svg>
  )
}

interface StateProps {
  readonly state: JobState
  readonly waits?: Waits
  /** Replaces the label of the state or wait. */
  readonly label?: string | undefined
  readonly children?: ComponentChildren
}

/** The icon and label. `children` follows the label, such as `40 %`. */
export function State({ state, waits, label, children }: StateProps) {
  return (
    <span class={`state is-${state}`}>
      <StateIcon state={state} />
      <span>
        {label ?? waitLabel(waits) ?? STATE_LABELS[state]}
        {children}
      </span>
    </span>
  )
}
