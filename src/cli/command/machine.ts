/** `holdfast machine` exports the job state machine, optionally with the path of one job highlighted. */
import { transitionsOf } from '../../dashboard/server/jobs/job-path.ts'
import { type Command, type CommandContext, withJob } from '../command.ts'
import { textFlag, UsageError } from '../input/arguments.ts'
import { MACHINE_FORMATS, type MachineFormat, type Move } from '../output/machine-text.ts'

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
    const wanted = textFlag(flags, 'format')?.trim().toLowerCase() ?? 'mermaid'
    const format = FORMATS.find((each) => each === wanted)
    if (format === undefined) throw new UsageError(`--format: expected one of ${FORMATS.join(', ')}; got ${wanted}`)
    const way = words.length === 0 ? [] : await wayFrom(context)
    const text = MACHINE_FORMATS[format](way)
    output.result({ format, text, way }, () => {
      for (const line of text.split('\n')) output.line(line)
    })
    return 0
  },
}

const wayFrom = (context: CommandContext): Promise<readonly Move[]> =>
  withJob(context, async (store, id) => {
    const [job, attempts, explanation] = await Promise.all([store.get(id), store.attempts(id), store.explain(id)])
    return job === null ? [] : transitionsOf(job, attempts, job.parents, explanation?.steps?.suspended)
  })
