/**
 * Checks the checkpoints, signals and live output of a queue. Each must belong to an existing job and be stored where
 * removal will find it.
 */

const HEAD = /^(\d+) (\d+) (,(?:\d+,)*)(?:\n.+)*$/
const OUTPUT_HEADER = /^(\d+) (\d+) (\d+) \d+$/

export function stepFaults(
  steps: ReadonlyMap<string, string>,
  stepped: ReadonlyMap<string, number>,
  jobs: ReadonlyMap<string, unknown>,
): readonly string[] {
  const faults: string[] = []
  const stray = new Set(steps.keys())
  for (const member of stepped.keys()) {
    const isOutput = member.startsWith('o ')
    const id = isOutput ? member.slice(2) : member
    if (!jobs.has(id)) faults.push(`stepped has ${id}, which is not in defs`)
    const { needed, allowed } = isOutput ? outputFields(id, steps) : fieldsOf(id, steps)
    for (const field of needed) if (!stray.delete(`${field} ${id}`)) faults.push(`steps lacks ${field} of ${id}`)
    for (const field of allowed) stray.delete(`${field} ${id}`)
  }
  return [...faults, ...[...stray].map((field) => `steps has ${field}, which nothing counts`)]
}

const upTo = (last: string, letter: string): readonly string[] =>
  Array.from({ length: Number(last) }, (_, index) => `${letter}${index + 1}`)

/**
 * Lists a job's required and optional fields. A replay's checkpoints may have gaps, and an unnamed signal has no key.
 */
function fieldsOf(id: string, steps: ReadonlyMap<string, string>): Record<'needed' | 'allowed', readonly string[]> {
  const [head, last = '', signalled = '', untaken = ''] = HEAD.exec(steps.get(`h ${id}`) ?? '') ?? []
  if (head === undefined) return { needed: ['a sound head'], allowed: [] }
  const [records, keyed] = [upTo(last, 'r'), upTo(signalled, 'n')]
  const keys = keyed.flatMap((field) => steps.get(`${field} ${id}`) ?? []).map((digest) => `k${digest}`)
  const signals = (untaken.match(/\d+/g) ?? []).map((number) => `s${number}`)
  return { needed: ['h', ...records.slice(-1), ...keys, ...signals], allowed: [...records, ...keyed] }
}

/** Lists the fields of a job's live output. The header must name the end of the last chunk. */
function outputFields(id: string, steps: ReadonlyMap<string, string>): ReturnType<typeof fieldsOf> {
  const [header, sequence, count = '', last] = OUTPUT_HEADER.exec(steps.get(`o ${id}`) ?? '') ?? []
  const isValid = header !== undefined && steps.get(`c${count} ${sequence} ${id}`)?.startsWith(`${last} `)
  if (!isValid) return { needed: ['a valid output header'], allowed: [] }
  return { needed: ['o', ...upTo(count, 'c').map((field) => `${field} ${sequence}`)], allowed: [] }
}
