/** One job: why it is where it is and what can be done about it, then the data that shows it. */
import { useSignal } from '@preact/signals'
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { Job } from '../../job-api.ts'
import { Attempts } from '../job/attempts.tsx'
import { FamilyTab } from '../job/dependencies.tsx'
import { Why } from '../job/explanation.tsx'
import { Failures } from '../job/failure.tsx'
import { Fields } from '../job/fields.tsx'
import { JobActs } from '../job/job-actions.tsx'
import { Way } from '../job/lifecycle.tsx'
import { Logs } from '../job/logs.tsx'
import { Neighbours } from '../job/neighbours.tsx'
import { Progress } from '../job/progress.tsx'
import { Steps } from '../job/steps.tsx'
import { Values } from '../job/values.tsx'
import { Copy } from '../parts/copy.tsx'
import { Head } from '../parts/head.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { State } from '../parts/state.tsx'
import { type Tab, Tabs } from '../parts/tabs.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { useAnswer } from '../requests.ts'
import { jobPath, type ScreenProps } from '../routes.ts'

const RUNNING_EVERY_MS = 1_000
const WAITING_EVERY_MS = 5_000

const pauseAfter = (look: Job | null): number => {
  if (look === null) return WAITING_EVERY_MS
  if (isTerminal(look.job.state)) return Infinity
  return look.job.state === 'running' ? RUNNING_EVERY_MS : WAITING_EVERY_MS
}

export function JobScreen({ params: { queue = '', id = '' } }: ScreenProps) {
  const whole = `${queue}/${id}`
  return <Opened key={whole} id={whole} />
}

function Opened({ id }: { id: JobId }) {
  const look = useAnswer<Job>(jobPath(id).slice(1), { everyMs: pauseAfter })
  if (look.error?.code === 'JOB_NOT_FOUND')
    return (
      <Empty title="This job is not there">
        <p>{look.error.message}</p>
        <p class="id">{id}</p>
      </Empty>
    )
  return (
    <Shown look={look} lines={12}>
      {(job) => <Screen job={job} />}
    </Shown>
  )
}

function Screen({ job: found }: { job: Job }) {
  const { job, way } = found
  const { id, type, state, createdAt } = job
  return (
    <div class="job">
      <Head
        above={{ name: 'Jobs', place: '/jobs' }}
        title={
          <>
            <Text>{type}</Text> <State state={state} />
          </>
        }
        note={
          <>
            <span class="id">
              <Text>{id}</Text>
            </span>
            <Copy what="the id" text={id} /> enqueued <Time at={createdAt} />
          </>
        }
      >
        <Neighbours id={id} />
        <JobActs job={found} />
      </Head>
      <Why job={found} />
      <Progress job={job} />
      {found.explanation.steps !== undefined && <Steps job={found} />}
      <div class="course">
        <Way way={way} state={state} />
        <Attempts job={found} />
      </div>
      <Details job={found} />
    </div>
  )
}

type TabName = 'failure' | 'logs' | 'values' | 'family' | 'fields'

const BODIES = { failure: Failures, logs: Logs, values: Values, family: FamilyTab, fields: Fields } as const

function Details({ job }: { job: Job }) {
  const { parents, children, attempts } = job
  const failures = attempts.filter(({ failure }) => failure !== null).length
  const relatives = parents.length + children.count
  const tabs: Tab<TabName>[] = [
    ...(failures > 0 || job.job.lastFailure !== null ? [{ name: 'failure', label: 'Failure' } as const] : []),
    { name: 'logs', label: 'Log' },
    { name: 'values', label: job.hasOutput ? 'Input and output' : 'Input' },
    ...(relatives > 0 ? [{ name: 'family', label: `Family ${relatives}` } as const] : []),
    { name: 'fields', label: 'Everything' },
  ]
  const chosen = useSignal<TabName | null>(null)
  const open = tabs.find(({ name }) => name === chosen.value)?.name ?? tabs[0]?.name ?? 'logs'
  const Body = BODIES[open]
  return (
    <Tabs label="Details" tabs={tabs} open={open} onOpen={(name) => (chosen.value = name)}>
      <Body job={job} />
    </Tabs>
  )
}
