/** Paces the requests of all job searches on one client. The server holds a request until its step may run. */
import type { DataSource } from '../../../admin/data-source.ts'
import { SearchBudget } from '../../../observe/inputs/search-budget.ts'

/** Well below the timeouts of the page and of common proxies. */
const WAIT_MAX_MS = 5_000

const budgets = new WeakMap<DataSource, SearchBudget>()

export function searchBudgetOf(source: DataSource): SearchBudget {
  const budget = budgets.get(source) ?? new SearchBudget(source.explainReader.backend)
  budgets.set(source, budget)
  return budget
}

/** Returns null if the step had no turn in time. The caller then returns its cursor, so that the client asks again. */
export function pacedStep<Result>(source: DataSource, step: () => Promise<Result>): Promise<Result | null> {
  const { clock } = source.explainReader.backend
  const deadline = clock.monotonic() + WAIT_MAX_MS
  return searchBudgetOf(source).inTurn(step, () => clock.monotonic() >= deadline)
}
