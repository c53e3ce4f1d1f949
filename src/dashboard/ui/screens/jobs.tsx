/** The job list screen. All filters are stored in the URL, so that a copied link shows the same jobs. */
import { useLocation } from 'preact-iso/router'
import { toApiParams } from '../../server/jobs/job-query.ts'
import { Filters } from '../job/filters.tsx'
import { JobRows, RefreshButton, useJobList } from '../job/job-rows.tsx'
import { AllMatchingMenu } from '../job/selection.tsx'
import { Empty } from '../parts/notice.tsx'
import { ScreenHeader } from '../parts/screen-header.tsx'
import { href } from '../routes.ts'

export function JobsScreen() {
  const { url } = useLocation()
  const query = new URL(url, location.origin).searchParams
  const isFiltered = toApiParams(query).size > 0
  const jobList = useJobList(query)
  return (
    <div class="jobs">
      <ScreenHeader title="Jobs">
        <RefreshButton list={jobList.list} />
        <AllMatchingMenu list={jobList.list} />
      </ScreenHeader>
      <Filters query={query} />
      <JobRows {...jobList} emptyState={isFiltered ? <NoneMatch /> : <NoJobsYet />} />
    </div>
  )
}

const NoneMatch = () => (
  <Empty title="No matching jobs">
    <p>All jobs were searched. Try removing a filter.</p>
    <a class="button is-plain" href={href('/jobs')}>
      Show all jobs
    </a>
  </Empty>
)

const NoJobsYet = () => (
  <Empty title="No jobs yet" code="await hf.enqueue(greet, { name: 'Ada' })">
    <p>Enqueue your first job:</p>
  </Empty>
)
