/** Jobs by what they are, where they are and how they do. The address is the whole view: who copies it shows the same rows. */
import { useLocation } from 'preact-iso/router'
import { askedIn } from '../../server/jobs/job-address.ts'
import { Filters } from '../job/filters.tsx'
import { JobRows, Newer, useJobList } from '../job/job-rows.tsx'
import { AllThatMatch } from '../job/selection.tsx'
import { Head } from '../parts/head.tsx'
import { Empty } from '../parts/notice.tsx'
import { to } from '../routes.ts'

export function JobsScreen() {
  const { url } = useLocation()
  const query = new URLSearchParams(url.split('?')[1] ?? '')
  const isFiltered = askedIn(query).size > 0
  const looked = useJobList(query)
  return (
    <div class="jobs">
      <Head title="Jobs">
        <Newer list={looked.list} />
        <AllThatMatch list={looked.list} query={query} />
      </Head>
      <Filters query={query} />
      <JobRows {...looked} query={query} none={isFiltered ? <NoneMatch /> : <NoneYet />} />
    </div>
  )
}

const NoneMatch = () => (
  <Empty title="No job matches">
    <p>All were looked at. Take away a filter, or show all.</p>
    <a class="button is-plain" href={to('/jobs')}>
      Show all jobs
    </a>
  </Empty>
)

const NoneYet = () => (
  <Empty title="No jobs yet">
    <p>This makes the first one:</p>
    <pre>{"await hf.enqueue(greet, { name: 'Ada' })"}</pre>
  </Empty>
)
