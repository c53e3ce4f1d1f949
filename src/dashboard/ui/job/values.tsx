/** Input and output of a job: asked for only when somebody wants to see them, and only if they may. */
import { useSignal } from '@preact/signals'
import type { Job, JobValues } from '../../job-api.ts'
import { Act } from '../parts/act.tsx'
import { Copy } from '../parts/copy.tsx'
import { Value } from '../parts/value.tsx'
import { askOnce, session } from '../requests.ts'
import { jobPath, to } from '../routes.ts'

type Part = 'input' | 'output'

export function Values({ job: { job, hasOutput } }: { job: Job }) {
  const values = useSignal<JobValues | null>(null)
  const api = `${jobPath(job.id).slice(1)}/values`
  if (session.value?.inputs !== true)
    return <p class="second">You may not see inputs and outputs. The application decides who may.</p>
  if (values.value === null)
    return (
      <div class="asked">
        <p class="second">They may hold data of your customers.</p>
        <Act
          label={hasOutput ? 'Show input and output' : 'Show input'}
          does={async () => {
            values.value = await askOnce<JobValues>(api)
          }}
        />
      </div>
    )
  const parts: readonly Part[] = hasOutput ? ['input', 'output'] : ['input']
  return (
    <>
      {parts.map((part) => (
        <Shown key={part} part={part} values={values.value as JobValues} file={`/api/${api}?part=${part}&as=file`} />
      ))}
    </>
  )
}

function Shown({ part, values, file }: { part: Part; values: JobValues; file: string }) {
  const isLong = values.tooLong.includes(part)
  return (
    <section class="value">
      <h2>
        {part === 'input' ? 'Input' : 'Output'}
        {!isLong && <Copy what={`the ${part}`} text={JSON.stringify(values[part], null, 2) ?? ''} />}
      </h2>
      {isLong ? (
        <p>
          It is too long to be shown here.{' '}
          <a href={to(file)} download={`${part}.json`} target="_blank" rel="noreferrer">
            Save it as a file
          </a>
        </p>
      ) : (
        <div class="tree code">
          <Value value={values[part]} />
        </div>
      )}
    </section>
  )
}
