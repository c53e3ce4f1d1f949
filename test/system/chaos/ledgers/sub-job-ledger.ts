/** Checks the guarantees of `ctx.invokeMany` against the ledger that `invoker.mjs` writes. */
import { readFileSync } from 'node:fs'

interface Run {
  readonly event: 'start' | 'completed'
  /** The caller's factor and the index of the sub-job. */
  readonly input: string
  readonly id: string
  readonly epoch: number
  readonly createdAt: number
}

interface Sum {
  readonly event: 'sum'
  readonly factor: number
  readonly sum: number
}

export interface SubJobReport {
  readonly violations: readonly string[]
  /** The number of callers that computed a sum. */
  readonly callers: number
  readonly inputs: number
  readonly ids: number
  /** The number of runs that followed a killed run of the same sub-job. */
  readonly reruns: number
}

/** A killed worker may not have recorded its last completions, so a sub-job can have none. */
function checkRuns(input: string, runs: readonly Run[]): readonly string[] {
  const found: string[] = []
  const creations = new Set(runs.map(({ id, createdAt }) => `${id} at ${createdAt}`))
  if (creations.size > 1) found.push(`${input} was created as ${[...creations].join(' and ')}`)
  const [completion, ...repeats] = runs.filter(({ event }) => event === 'completed')
  if (repeats.length > 0) found.push(`${input} completed ${1 + repeats.length} times`)
  if (completion !== undefined && runs.some(({ epoch }) => epoch > completion.epoch))
    found.push(`${input} was claimed again after it had completed`)
  return found
}

/** Sub-job `index` returns `factor * (index + 1)`, and each caller has `count` of them. */
export function checkLedger(path: string, count: number): SubJobReport {
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n')
  const entries = lines.map((line) => JSON.parse(line) as Run | Sum)
  const sums = entries.filter((entry) => entry.event === 'sum')
  const runs = entries.filter((entry) => entry.event !== 'sum')
  const runsByInput = new Map<string, Run[]>()
  for (const run of runs) runsByInput.set(run.input, [...(runsByInput.get(run.input) ?? []), run])
  const wrongSums = sums.filter(({ factor, sum }) => sum !== (factor * count * (count + 1)) / 2)
  return {
    violations: [
      ...wrongSums.map(({ factor, sum }) => `caller ${factor} computed ${sum}`),
      ...[...runsByInput].flatMap(([input, inputRuns]) => checkRuns(input, inputRuns)),
    ],
    callers: new Set(sums.map(({ factor }) => factor)).size,
    inputs: runsByInput.size,
    ids: new Set(runs.map(({ id }) => id)).size,
    reruns: runs.filter(({ event }) => event === 'start').length - runsByInput.size,
  }
}
