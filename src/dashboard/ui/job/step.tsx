/** One step in the waterfall; opened, its failure, its value for whoever asks and may, and what can be done from there. */
import { useSignal } from '@preact/signals'
import { isTerminal, type JobState } from '../../../core/job.ts'
import { isWait, outcomeWord, type StepBar } from '../../../steps/waterfall.ts'
import type { Job, StepRow, StepValue } from '../../job-api.ts'
import { Act } from '../parts/act.tsx'
import { span } from '../parts/format.ts'
import { StateSign } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { Value } from '../parts/value.tsx'
import { askOnce, may, session } from '../requests.ts'
import { jobPath, to } from '../routes.ts'
import { Bar } from './attempts.tsx'
import { FailureText } from './failure.tsx'
import { askToReplayFrom, askToSignal } from './job-actions.tsx'

/** The state whose sign and colour it has. */
function lookOf({ kind, outcome }: StepRow): JobState {
  if (outcome === 'open') return isWait(kind) ? 'scheduled' : 'running'
  return ({ done: 'completed', failed: 'dlq', timed_out: 'cancelled', lost: 'cancelled' } as const)[outcome]
}

export function Step({ job, bar, onOpen }: { job: Job; bar: StepBar<StepRow>; onOpen: () => void }) {
  const { step, ms, place } = bar
  const isOpen = useSignal(false)
  const state = lookOf(step)
  const toggle = (): void => {
    isOpen.value = !isOpen.value
    onOpen()
  }
  return (
    <li class={`step is-${state}`}>
      <button type="button" class="step-line" aria-expanded={isOpen.value} onClick={toggle}>
        <span class="outcome">
          <StateSign state={state} size={14} />
          <span class="told">
            <Text>{step.name}</Text>
          </span>
        </span>
        <span class="step-word">{outcomeWord(step, isTerminal(job.job.state))}</span>
        <span class="took">{(place !== null || !isWait(step.kind)) && span(ms)}</span>
        {place !== null && (
          <span class="track" aria-hidden="true">
            <Bar kind={isWait(step.kind) ? 'pause' : 'run'} at={place}>
              {place.isFolded && <s />}
            </Bar>
          </span>
        )}
      </button>
      {isOpen.value && <Opened job={job} step={step} />}
    </li>
  )
}

function Opened({ job: { job, explanation }, step }: { job: Job; step: StepRow }) {
  const { name, kind, outcome, at, failure } = step
  const value = useSignal<StepValue | null>(null)
  const api = `${jobPath(job.id).slice(1)}/steps/${step.number}`
  const wait = explanation.steps?.waits.find((each) => each.name === name)
  const signal = wait?.signal ?? null
  const mayShow = outcome === 'done' && kind !== 'sleep' && session.value?.inputs === true
  const show = async (): Promise<void> => {
    value.value = await askOnce<StepValue>(api)
  }
  return (
    <div class="step-more">
      <p class="second">
        The {kind === 'signal' ? 'wait' : kind}{' '}
        <b>
          <Text>{name}</Text>
        </b>{' '}
        {outcome === 'open' ? 'began' : 'was stored'} <Time at={at} />
        {wait && (
          <>
            , and ends <Time at={wait.until} /> at the latest
          </>
        )}
        .
      </p>
      {failure !== null && <FailureText failure={failure} />}
      {value.value !== null && <Result shown={value.value} file={`/api/${api}?as=file`} />}
      <div class="step-acts">
        {mayShow && value.value === null && <Act label="Show its value" does={show} />}
        {isTerminal(job.state) && may('replay') && (
          <Act label="Replay from here…" does={() => askToReplayFrom(job.id, name)} />
        )}
        {signal !== null && may('signal') && (
          <Act label="Send signal…" about={signal} does={() => askToSignal(job.id, signal)} />
        )}
      </div>
    </div>
  )
}

function Result({ shown: { value, hasValue, isTooLong }, file }: { shown: StepValue; file: string }) {
  if (!hasValue) return <p>It returned nothing.</p>
  return isTooLong ? (
    <a href={to(file)} download target="_blank" rel="noreferrer">
      It is too long to be shown here: save it as a file
    </a>
  ) : (
    <div class="tree code">
      <Value value={value} />
    </div>
  )
}
