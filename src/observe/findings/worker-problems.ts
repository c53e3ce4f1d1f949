/** Turns the problems in the workers' heartbeats into findings. Workers with the same problem share one finding. */
import { groupBy } from '../../core/values/chunks.ts'
import { describeProblem, type WorkerProblem } from '../../core/worker-problem.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import { listNames } from '../explain/wording.ts'
import { ADVICE, type Finding } from './finding.ts'
import { describeBlobError } from './rules.ts'

const NAMES_SHOWN = 3
const DELAYS_ONLY: readonly WorkerProblem['kind'][] = ['load_slow', 'loop_blocked', 'type_skipped']
const HAVE_OWN_FINDING: readonly WorkerProblem['kind'][] = ['blob_error', 'partition_stopped', 'type_skipped']

const PROBLEM_ADVICE: ReadonlyMap<WorkerProblem['kind'], string> = new Map([
  ['load_failed', 'Fix the handler module or the files that it loads. The worker retries, and no job uses an attempt.'],
  ['load_slow', 'Check what the import or the setup of the module waits for. Restart the worker if it hangs.'],
  ['type_skipped', ADVICE.worker_failing],
  ['missing_key', 'Give every worker the codec and all its keys.'],
  ['store_full', ADVICE.store_full],
  ['loop_blocked', 'Find the synchronous code with node --cpu-prof, and move it into a thread with inThread().'],
])

export const adviceForProblem = ({ kind }: WorkerProblem): string => PROBLEM_ADVICE.get(kind) ?? ADVICE.worker_problem

export const levelOfProblem = ({ kind }: WorkerProblem): Finding['level'] =>
  DELAYS_ONLY.includes(kind) ? 'warn' : 'bad'

const subjectOf = (workers: readonly { readonly id: string }[]): string =>
  listNames([...new Set(workers.map(({ id }) => id))].sort(), ', ', NAMES_SHOWN)

export function problemFindings(workers: readonly ListedWorker[]): readonly Finding[] {
  const live = workers.filter(({ isAlive }) => isAlive)
  const reports = live.flatMap(({ id, problems = [] }) => problems.map((problem) => ({ id, problem })))
  const groups = groupBy(reports, ({ problem }) => `${problem.kind} ${problem.type}`)
  const findings = [...groups.values()].flatMap((group): readonly Finding[] => {
    const problem = group[0]?.problem
    if (problem === undefined || HAVE_OWN_FINDING.includes(problem.kind)) return []
    const level = levelOfProblem(problem)
    const [text, advice] = [describeProblem(problem), adviceForProblem(problem)]
    return [{ kind: 'worker_problem', level, subject: subjectOf(group), text, advice }]
  })
  return [...blobFindings(live), ...findings]
}

function blobFindings(workers: readonly ListedWorker[]): readonly Finding[] {
  const affected = workers.filter(({ blobErrors }) => blobErrors !== undefined)
  const error = affected[0]?.blobErrors?.[0]
  if (error === undefined) return []
  const text = describeBlobError(error)
  return [{ kind: 'blob_error', level: 'bad', subject: subjectOf(affected), text, advice: ADVICE.blob_error }]
}
