/** The job page: the job's status and next step, then its live output, related jobs, steps, attempts and details. */
import { useSignal } from '@preact/signals'
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { Job } from '../../job-api.ts'
import { RelatedJobs } from '../graph/graph.tsx'
import { Attempts } from '../job/attempts.tsx'
import { JobStatus } from '../job/explanation.tsx'
import { Failures } from '../job/failure.tsx'
import { Fields, Values } from '../job/fields.tsx'
import { JobActions } from '../job/job-actions.tsx'
import { Lifecycle } from '../job/lifecycle.tsx'
import { Logs } from '../job/logs.tsx'
import { Neighbours } from '../job/neighbours.tsx'
import { Progress } from '../job/progress.tsx'
import { Steps } from '../job/steps.tsx'
import { LiveOutput } from '../live-output/live-output.tsx'
import { Copy } from '../parts/copy.tsx'
import { JobLink } from '../parts/job-link.tsx'
import { Empty, Loaded } from '../parts/notice.tsx'
import { ScreenHeader } from '../parts/screen-header.tsx'
import { State } from '../parts/state.tsx'
import { type Tab, Tabs } from '../parts/tabs.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { useResource } from '../requests.ts'
import { jobApiPath, type ScreenProps } from '../routes.ts'

const RUNNING_EVERY_MS = 1_000
const WAITING_EVERY_MS = 5_000

const pollInterval = (detail: Job | null): number => {
  if (detail === null) return WAITING_EVERY_MS
  if (isTerminal(detail.job.state)) return Infinity
  return detail.job.state === 'running' ? RUNNING_EVERY_MS : WAITING_EVERY_MS
}

export function JobScreen({ params: { queue = '', id = '' } }: ScreenProps) {
  const jobId = `${queue}/${id}`
  return <JobLoader key={jobId} id={jobId} />
}

function JobLoader({ id }: { id: JobId }) {
  const resource = useResource<Job>(jobApiPath(id), { everyMs: pollInterval })
  if (resource.error?.code === 'JOB_NOT_FOUND')
    return (
      <Empty title="Job not found">
        <p>{resource.error.message}</p>
        <p class="id">{id}</p>
      </Empty>
    )
  return (
    <Loaded resource={resource} lines={12}>
      {(job) => <Screen job={job} />}
    </Loaded>
  )
}

function Screen({ job: detail }: { job: Job }) {
  const { job } = detail
  const { id, type, state, createdAt, deduplication, followUpOf, invokedBy, hookOf } = job
  return (
    <div class="job">
      <ScreenHeader
        parent={{ name: 'Jobs', path: '/jobs' }}
        title={
          <>
            <Text>{type}</Text> <State state={state} />
          </>
        }
        subtitle={
          <>
            <span class="id">
              <Text>{id}</Text>
            </span>
            <Copy subject="the job ID" text={id} /> enqueued <Time at={createdAt} />
            {deduplication !== undefined && hookOf === undefined && (
              <>
                , {deduplication.kind === 'debounce' ? 'debounce' : 'unique'} key{' '}
                <span class="id">
                  <Text>{deduplication.key}</Text>
                </span>
              </>
            )}
            {invokedBy !== undefined && (
              <>
                , invoked by <JobLink id={invokedBy} />
              </>
            )}
            {hookOf !== undefined && (
              <>
                , {hookOf.hook} hook of <JobLink id={hookOf.id} />
              </>
            )}
            {followUpOf !== undefined && (
              <>
                , follow-up of <JobLink id={followUpOf} />
              </>
            )}
          </>
        }
      >
        <Neighbours id={id} />
        <JobActions job={detail} />
      </ScreenHeader>
      <JobStatus job={detail} />
      <Progress job={job} />
      {detail.hasLiveOutput && <LiveOutput job={detail} />}
      {detail.hasRelatives && <RelatedJobs job={detail} />}
      {detail.explanation.steps !== undefined && <Steps job={detail} />}
      <div class="history">
        <Lifecycle transitions={detail.way} state={state} />
        <Attempts job={detail} />
      </div>
      <Details job={detail} />
    </div>
  )
}

type TabName = 'failure' | 'logs' | 'values' | 'fields'

const PANELS = {
  failure: Failures,
  logs: Logs,
  values: Values,
  fields: Fields,
}

function Details({ job }: { job: Job }) {
  const { attempts } = job
  const failures = attempts.filter(({ failure }) => failure !== null).length
  const tabs: Tab<TabName>[] = [
    ...(failures > 0 || job.job.lastFailure !== null ? [{ name: 'failure', label: 'Errors' } as const] : []),
    { name: 'logs', label: 'Logs' },
    { name: 'values', label: job.hasOutput ? 'Input and output' : 'Input' },
    { name: 'fields', label: 'Fields' },
  ]
  const selectedTab = useSignal<TabName | null>(null)
  const open = tabs.find(({ name }) => name === selectedTab.value)?.name ?? tabs[0]?.name ?? 'logs'
  const Body = PANELS[open]
  return (
    <Tabs label="Details" tabs={tabs} open={open} onOpen={(name) => (selectedTab.value = name)}>
      <Body job={job} />
    </Tabs>
  )
}
