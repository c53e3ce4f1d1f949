/** What somebody can do with one job: only what its state allows and they may, each as a button and, where it is usual, a key. */
import { type Signal, signal, useSignal } from '@preact/signals'
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { OpenWait } from '../../../explain/step-status.ts'
import type { Job, JobAct, JobActed, JobValues } from '../../job-api.ts'
import { type Keys, useKeys } from '../keys.ts'
import { Act } from '../parts/act.tsx'
import { openDialog } from '../parts/dialog.tsx'
import { type Choice, Menu } from '../parts/menu.tsx'
import { Text } from '../parts/text.tsx'
import { tell, tellError } from '../parts/toast.tsx'
import { act, askOnce, may, session } from '../requests.ts'
import { go, jobPath } from '../routes.ts'

const apiOf = (id: JobId): string => jobPath(id).slice(1)

export async function replay(id: JobId, options: Pick<JobAct, 'input' | 'fromStep' | 'resume'> = {}): Promise<void> {
  // The first replay of a dead letter is the one that a replay of many finds; who asks for another means it.
  const { state, replayedAs } = (await askOnce<Job>(apiOf(id))).explanation
  const once = state === 'dlq' && replayedAs === undefined
  const { id: replayId } = await act<JobActed>(`${apiOf(id)}/replay`, { ...options, once })
  if (replayId === null) return
  go(jobPath(replayId))
  tell('Replayed: this is the new job. The old one stays as it was.')
}

export async function retryNow(id: JobId): Promise<void> {
  await act(`${apiOf(id)}/retry`)
  tell('It is ready, and runs as soon as a worker is free')
}

const CANCELLED: Readonly<Record<string, string>> = {
  requested: 'Its worker was asked to stop it',
  already_terminal: 'It had ended already',
}

function askToCancel({ id, state, cancelRequested }: Job['job']): void {
  const isRunning = state === 'running'
  const cancel = async (): Promise<void> => {
    const { outcome } = await act<JobActed>(`${apiOf(id)}/cancel`, { force: isRunning && cancelRequested })
    tell(CANCELLED[outcome] ?? 'Cancelled')
  }
  const running = cancelRequested
    ? 'Its worker was asked already. The job is taken from it now; what the handler does in the meantime is not stopped.'
    : 'Its worker is asked to stop the handler. What that has done already is not undone.'
  openDialog({
    title: 'Cancel this job?',
    body: <p>{isRunning ? running : 'It will not run. It can be replayed later.'}</p>,
    label: isRunning && cancelRequested ? 'Take it away' : 'Cancel the job',
    isSuspect: true,
    does: cancel,
  })
}

const askToRemove = (id: JobId): void =>
  openDialog({
    title: 'Remove this job?',
    body: <p>Its record, attempts, log, input and output are deleted. Nobody can replay it after that.</p>,
    label: 'Remove it',
    isSuspect: true,
    does: async () => {
      await act(`${apiOf(id)}/remove`)
      history.back()
      tell('Removed')
    },
  })

/** Asks for the input first, since the page has none until somebody wants it. */
async function editInput(id: JobId, text: Signal<string>): Promise<void> {
  const { input, tooLong } = await askOnce<JobValues>(`${apiOf(id)}/values?part=input`)
  if (tooLong.includes('input'))
    throw new Error('The input is too long to be edited here. Replay it by the API instead.')
  text.value = JSON.stringify(input, null, 2) ?? ''
  openDialog({
    title: 'Edit the input and replay',
    body: (
      <>
        <p>A new job runs with this input. The old one stays as it was.</p>
        <JsonField label="Input, as JSON" rows={14} text={text} />
      </>
    ),
    label: 'Replay with this input',
    does: () => replay(id, { input: parsed(text.value) }),
  })
}

/** Else the end of it is shown first. */
const toStart = (field: HTMLTextAreaElement | null): void => field?.setSelectionRange(0, 0)

const JsonField = ({ label, rows, text }: { label: string; rows: number; text: Signal<string> }) => (
  <label class="field">
    <span>{label}</span>
    <textarea
      ref={toStart}
      class="code"
      rows={rows}
      spellcheck={false}
      value={text.value}
      onInput={(event) => {
        text.value = event.currentTarget.value
      }}
    />
  </label>
)

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new Error(`This is no JSON: ${error instanceof Error ? error.message : error}`)
  }
}

export const askToReplayFrom = (id: JobId, fromStep: string): void =>
  openDialog({
    title: 'Replay from this step?',
    body: (
      <p>
        A new job keeps what was stored before{' '}
        <b>
          <Text>{fromStep}</Text>
        </b>
        . It does that step and all later ones again, with their effects. The old job stays as it was.
      </p>
    ),
    label: 'Replay from there',
    does: () => replay(id, { fromStep }),
  })

export function askToSignal(id: JobId, awaited: string): void {
  const [name, text] = [signal(awaited), signal('')]
  openDialog({
    title: 'Send a signal',
    body: (
      <>
        <p>The handler gets the value where it waits for this name. A signal cannot be taken back.</p>
        <label class="field">
          <span>Name</span>
          <input autocomplete="off" value={name} onInput={(event) => (name.value = event.currentTarget.value)} />
        </label>
        <JsonField label="Value, as JSON; empty is null" rows={5} text={text} />
      </>
    ),
    label: 'Send it',
    does: async () => {
      const value = parsed(text.value.trim() || 'null')
      const { outcome } = await act<JobActed>(`${apiOf(id)}/signal`, { name: name.value, value })
      if (outcome === 'already_terminal') throw new Error('The job has ended; nothing was sent.')
      tell(outcome === 'delivered' ? 'Delivered: the job goes on' : 'Stored: it is kept until the job waits for it')
    },
  })
}

const askToWake = (id: JobId, wait: OpenWait): void =>
  openDialog({
    title: 'Wake this job?',
    body: (
      <p>
        <b>
          <Text>{wait.name}</Text>
        </b>{' '}
        ends now. The handler goes on as if{' '}
        {wait.signal === null ? 'it had slept to the end' : 'no signal had come in time'}.
      </p>
    ),
    label: 'Wake it',
    does: () => retryNow(id),
  })

/** What only a job with steps is offered. */
function StepActs({
  job: {
    job: { id, state },
    explanation,
  },
}: {
  job: Job
}) {
  const { waits = [], done = 0 } = explanation.steps ?? {}
  const [first] = waits
  const awaited = waits.find((wait) => wait.signal !== null)?.signal ?? ''
  const isResumable = (state === 'dlq' || state === 'cancelled') && done > 0
  return (
    <>
      {isResumable && may('replay') && (
        <Act label="Replay the rest" kind="main" does={() => replay(id, { resume: true })} />
      )}
      {!isTerminal(state) && may('signal') && (
        <Act label="Send signal…" kind={awaited === '' ? 'plain' : 'main'} does={() => askToSignal(id, awaited)} />
      )}
      {state === 'scheduled' && first && may('retry') && <Act label="Wake…" does={() => askToWake(id, first)} />}
    </>
  )
}

export function JobActs({ job: found }: { job: Job }) {
  const { job, explanation } = found
  const { id, state } = job
  const { waits = [], done = 0 } = explanation.steps ?? {}
  const text = useSignal('')
  const hasEnded = isTerminal(state)
  const can = {
    replay: hasEnded && may('replay'),
    edit: hasEnded && may('replay') && session.value?.inputs === true,
    retry: (state === 'retry_wait' || (state === 'scheduled' && waits.length === 0)) && may('retry'),
    cancel: !hasEnded && may('cancel'),
    remove: hasEnded && may('remove'),
  }
  const edit = (): Promise<void> => editInput(id, text)
  const keys: Keys = {
    ...(can.replay && { r: { says: 'replay this job', does: () => void replay(id).catch(tellError) } }),
    ...(can.retry && { r: { says: 'run it now', does: () => void retryNow(id).catch(tellError) } }),
    ...(can.edit && { e: { says: 'edit the input, then replay', does: () => void edit().catch(tellError) } }),
    ...(can.cancel && { c: { says: 'cancel this job', does: () => askToCancel(job) } }),
  }
  useKeys(keys)
  const more: Choice[] = can.remove ? [{ label: 'Remove…', does: () => askToRemove(id), isSuspect: true }] : []
  const wantsReplay = state === 'dlq' && explanation.replayedAs === undefined
  return (
    <>
      {explanation.steps !== undefined && <StepActs job={found} />}
      {can.replay && (
        <Act
          label={done > 0 ? 'Replay all steps' : 'Replay'}
          kind={wantsReplay && done === 0 ? 'main' : 'plain'}
          does={() => replay(id)}
        />
      )}
      {can.edit && <Act label="Edit input, replay…" does={edit} />}
      {can.retry && <Act label="Run it now" kind="main" does={() => retryNow(id)} />}
      {can.cancel && <Act label="Cancel…" does={() => askToCancel(job)} />}
      {more.length > 0 && <Menu label="More" choices={more} />}
    </>
  )
}
