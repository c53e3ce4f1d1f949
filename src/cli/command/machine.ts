/** `holdfast machine` exports the job state machine, optionally with the path of one job highlighted. */
import { transitionsOf } from '../../dashboard/server/jobs/job-path.ts'
import {
  type Line,
  linesFor,
  PICTURE,
  PLACES,
  type Place,
  visitedStates,
} from '../../dashboard/ui/job/lifecycle-lines.ts'
import { JOB_STATES, type JobState, jobMachine } from '../../index.ts'
import { type Command, type CommandContext, withJob } from '../command.ts'
import { textFlag, UsageError } from '../input/arguments.ts'

/** A state transition that a job made. `from` is null for the enqueue. */
type Move = Parameters<typeof linesFor>[0][number]

interface Step {
  readonly from: Place
  readonly event: string
  readonly to: JobState
  readonly times: number
}

function stepsWith(transitions: readonly Move[]): readonly Step[] {
  const timesOf = (from: Place, to: string): number =>
    transitions.find((move) => (move.from ?? 'new') === from && move.to === to)?.times ?? 0
  return (['new', ...JOB_STATES] as const).flatMap((from) => {
    const seen = new Set<string>()
    return [...jobMachine.states[from].transitions].flatMap(([event, [transition]]) => {
      const to = transition?.target?.[0]?.key as JobState | undefined
      if (to === undefined) return []
      // Two events can lead to the same state, and the records do not say which occurred. The first gets the count.
      const times = seen.has(to) ? 0 : timesOf(from, to)
      seen.add(to)
      return [{ from, event, to, times }]
    })
  })
}

const times = (count: number): string => (count > 1 ? ` × ${count}` : '')

function toMermaid(transitions: readonly Move[]): string {
  const name = (place: Place): string => (place === 'new' ? '[*]' : place)
  const moves = stepsWith(transitions).map(
    ({ from, event, to, times: count }) => `  ${name(from)} --> ${to}: ${event}${times(count)}`,
  )
  const been = [...visitedStates(transitions)].filter((place) => place !== 'new')
  const marks =
    been.length === 0 ? [] : ['  classDef way stroke-width:3px,font-weight:bold', `  class ${been.join(',')} way`]
  return ['stateDiagram-v2', ...moves, ...marks].join('\n')
}

/** The format that XState's `createMachine` and the Stately editor accept. */
function toXState(transitions: readonly Move[]): string {
  const steps = stepsWith(transitions)
  const states = (['new', ...JOB_STATES] as const).map((state) => {
    const own = steps.filter(({ from }) => from === state)
    const on = own.map(({ event, to, times: count }) => [
      event,
      count === 0 ? to : { target: to, description: `${count} ${count === 1 ? 'time' : 'times'}` },
    ])
    return [state, own.length === 0 ? { type: 'final' } : { on: Object.fromEntries(on) }]
  })
  return JSON.stringify({ id: 'job', initial: 'new', states: Object.fromEntries(states) }, null, 2)
}

const COLOURS = { way: '#026d93', rest: '#7b8696', text: '#14181f', box: '#ffffff' } as const

function toSvg(transitions: readonly Move[]): string {
  const been = visitedStates(transitions)
  const { width, height, boxWidth, boxHeight } = PICTURE
  const edgeStyle = (isOn: boolean): string =>
    isOn ? `stroke="${COLOURS.way}" stroke-width="3"` : `stroke="${COLOURS.rest}" stroke-width="1"`
  const arrow = ({ path, at, times: count }: Line & { readonly times: number }): string => {
    const label = count > 1 ? `<text x="${at.x}" y="${at.y}">${count}</text>` : ''
    return `  <path d="${path}" fill="none" ${edgeStyle(count > 0)} marker-end="url(#${count > 0 ? 'way' : 'rest'})"/>${label}`
  }
  const box = ([place, { x, y }]: [string, { readonly x: number; readonly y: number }]): string => {
    const wide = place === 'new' ? 52 : boxWidth
    const frame = `x="${x - wide / 2}" y="${y - boxHeight / 2}" width="${wide}" height="${boxHeight}" rx="6"`
    return `  <rect ${frame} fill="${COLOURS.box}" ${edgeStyle(been.has(place as Place))}/><text x="${x}" y="${y + 4}">${place}</text>`
  }
  const head = (id: 'way' | 'rest'): string =>
    `    <marker id="${id}" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" markerUnits="userSpaceOnUse" orient="auto"><path d="M0 0L8 4L0 8z" fill="${COLOURS[id]}"/></marker>`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="12" text-anchor="middle" fill="${COLOURS.text}">`,
    ...['  <title>The lifecycle of a job</title>', '  <defs>', head('way'), head('rest'), '  </defs>'],
    ...linesFor(transitions).map(arrow),
    ...Object.entries(PLACES).map(box),
    '</svg>',
  ].join('\n')
}

const MACHINE_FORMATS = { mermaid: toMermaid, svg: toSvg, xstate: toXState } as const
type MachineFormat = keyof typeof MACHINE_FORMATS

const FORMATS = Object.keys(MACHINE_FORMATS) as MachineFormat[]

export const machineCommand: Command = {
  name: 'machine',
  usage: 'machine [ID] [--format mermaid|svg|xstate]',
  summary: 'export the job state diagram; with an ID, highlight the path of that job',
  options: { format: { type: 'string', meaning: `${FORMATS.join(', ')}; default mermaid` } },
  words: [0, 1],
  wordFlag: 'id',
  async run(context) {
    const { flags, output, words } = context
    const requested = textFlag(flags, 'format')?.trim().toLowerCase() ?? 'mermaid'
    const format = FORMATS.find((each) => each === requested)
    if (format === undefined) throw new UsageError(`--format: expected one of ${FORMATS.join(', ')}; got ${requested}`)
    const transitions = words.length === 0 ? [] : await loadTransitions(context)
    const text = MACHINE_FORMATS[format](transitions)
    output.result({ format, text, way: transitions }, () => {
      for (const line of text.split('\n')) output.line(line)
    })
    return 0
  },
}

const loadTransitions = (context: CommandContext): Promise<readonly Move[]> =>
  withJob(context, async (store, id) => {
    const [job, attempts, explanation] = await Promise.all([store.get(id), store.attempts(id), store.explain(id)])
    return job === null ? [] : transitionsOf(job, attempts, job.parents, explanation?.steps?.suspended)
  })
