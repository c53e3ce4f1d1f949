/** Shows the findings that have no `doctor` check of their own. Only jobs that broken workers leave waiting fail it. */

import { hasStoppedEarly, readAllFindings, type SharedReads } from '../../client/full-health.ts'
import type { Finding, Holdfast } from '../../index.ts'
import { notChecked } from '../../observe/findings/finding.ts'
import { type Check, note, PARTIAL, wrong } from './check.ts'

/** The names and statuses of the checks for these kinds are part of the `--json` output. */
const HAS_OWN_CHECK: readonly Finding['kind'][] = [
  'clock_skew',
  'dead_letters',
  'lease_expired',
  'paused',
  'no_worker',
  'worker_silent',
]

const STOPPED_EARLY = note(
  PARTIAL,
  'only a part of this large backlog was searched for stuck jobs',
  'run holdfast doctor --strict to search all of it; that takes longer, because it pauses to spare the store',
)

/** With `--strict`, every finding fails the command, so none may be left to a check that gives only a note. */
export async function checkFindings(
  store: Holdfast,
  reads: SharedReads,
  warnings: readonly Finding[],
  isStrict: boolean,
): Promise<readonly Check[]> {
  const findings = await readAllFindings(store, reads, warnings, isStrict ? 'complete' : 'brief').catch(
    (error: unknown) => [...warnings, notChecked('the workload', error)],
  )
  const checks = findings
    .filter(({ kind }) => isStrict || !HAS_OWN_CHECK.includes(kind))
    .map(({ kind, level, subject, text, advice }) =>
      (kind === 'jobs_stalled' && level === 'bad' ? wrong : note)(kind, `${subject}: ${text}`, advice),
    )
  return isStrict || !hasStoppedEarly(store) ? checks : [...checks, STOPPED_EARLY]
}
