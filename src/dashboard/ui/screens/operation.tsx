/** How far an action on many jobs has come. It goes on without this page, also when the process that works on it ends. */
import type { Operation } from '../../job-api.ts'
import { second, storeNow } from '../clock.ts'
import { ACTION_WORDS } from '../job/operation-dialog.tsx'
import { Act } from '../parts/act.tsx'
import { many, number, span } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Shown } from '../parts/notice.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { tell } from '../parts/toast.tsx'
import { act, useAnswer } from '../requests.ts'
import { jobPath, type ScreenProps, to } from '../routes.ts'

const EVERY_MS = 1_000
/** Before that nobody can say how long it will take. */
const PACE_AFTER_MS = 3_000

const isOpen = ({ state }: Operation): boolean => state === 'waiting' || state === 'running'

const pauseAfter = (operation: Operation | null): number =>
  operation === null || isOpen(operation) ? EVERY_MS : Infinity

export function OperationScreen({ params: { queue = '', id = '' } }: ScreenProps) {
  const api = `operations/${encodeURIComponent(`${queue}/${id}`)}`
  const look = useAnswer<Operation>(api, { everyMs: pauseAfter })
  return <Shown look={look}>{(operation) => <Progress operation={operation} api={api} />}</Shown>
}

function Progress({ operation, api }: { operation: Operation; api: string }) {
  const { id, action, by, startedAt, done, skipped, failed, total, message } = operation
  const { verb, doing, done: past } = ACTION_WORDS[action]
  const worked = done + skipped + failed
  const stop = async (): Promise<void> => {
    await act(api, {}, 'DELETE')
    tell('Stopped. What was done stays done.')
  }
  return (
    <div class="operation">
      <Head
        title={isOpen(operation) ? `${doing} ${total === null ? 'jobs' : many(total, 'job')}` : titleOf(operation)}
        note={
          <>
            {verb}{' '}
            {by !== null && (
              <>
                by <Text>{by}</Text>
              </>
            )}{' '}
            {startedAt !== null && <Time at={startedAt} />}
          </>
        }
      >
        {isOpen(operation) && <Act label="Stop" does={stop} />}
      </Head>
      <progress
        aria-label="How much is done"
        {...(total !== null && { max: Math.max(1, total), value: Math.min(worked, total) })}
      />
      <p role="status">{standing(operation)}</p>
      <dl class="tally">
        <Figure name={past} value={done} />
        <Figure name="skipped" value={skipped} hint="they had changed in the meantime, or were done before" />
        <Figure name="failed" value={failed} />
        {total !== null && isOpen(operation) && <Figure name="left" value={Math.max(0, total - worked)} />}
      </dl>
      {message !== null && (
        <p class="error-text">
          <Text>{message}</Text>
        </p>
      )}
      <p class="second">
        {isOpen(operation)
          ? 'You can leave this page: it goes on by itself. '
          : action === 'replay' && done > 0 && 'The old jobs stay where they are until somebody removes them. '}
        <a href={to(jobPath(id))}>Its own job</a>
      </p>
    </div>
  )
}

function titleOf({ state, action, done }: Operation): string {
  const said = `${many(done, 'job')} ${ACTION_WORDS[action].done}`
  return state === 'stopped' ? `Stopped: ${said}` : state === 'failed' ? `It failed: ${said}` : said
}

function standing(operation: Operation): string {
  const { state, startedAt, done, skipped, failed, total } = operation
  if (state === 'waiting') return 'It has not begun: a process with a dashboard takes it in a moment.'
  if (state === 'stopped') return 'Somebody stopped it. What was done stays done.'
  if (state === 'failed')
    return 'It did not get to its end. What was done stays done; starting it again does nothing twice.'
  if (state === 'done') return 'All is done.'
  const ranMs = (second.value ?? storeNow()) - (startedAt ?? Infinity)
  const worked = done + skipped + failed
  if (total === null || worked === 0 || ranMs < PACE_AFTER_MS) return 'It runs.'
  return `It runs, ${number(Math.round((worked / ranMs) * 1_000))} a second, and is done in about ${span(((total - worked) / worked) * ranMs)}.`
}

const Figure = ({ name, value, hint }: { name: string; value: number; hint?: string }) => (
  <div title={hint}>
    <dt>{name}</dt>
    <dd>{number(value)}</dd>
  </div>
)
