/** The input and output of a job. They are fetched on demand, and only for users who may see them. */
import { useSignal } from '@preact/signals'
import type { Job, JobValues } from '../../job-api.ts'
import { ActionButton } from '../parts/action-button.tsx'
import { Copy } from '../parts/copy.tsx'
import { Value } from '../parts/value.tsx'
import { fetchOnce, session } from '../requests.ts'
import { jobPath, to } from '../routes.ts'

type Part = 'input' | 'output'

export function Values({ job: { job, hasOutput } }: { job: Job }) {
  const values = useSignal<JobValues | null>(null)
  const api = `${jobPath(job.id).slice(1)}/values`
  if (session.value?.inputs !== true) return <p class="muted">You do not have permission to view inputs and outputs.</p>
  if (values.value === null)
    return (
      <div class="reveal">
        <p class="muted">Inputs and outputs are hidden by default because they may contain customer data.</p>
        <ActionButton
          label={hasOutput ? 'Show input and output' : 'Show input'}
          run={async () => {
            values.value = await fetchOnce<JobValues>(api)
          }}
        />
      </div>
    )
  const parts: readonly Part[] = hasOutput ? ['input', 'output'] : ['input']
  return (
    <>
      {parts.map((part) => (
        <ValueSection
          key={part}
          part={part}
          values={values.value as JobValues}
          file={`/api/${api}?part=${part}&as=file`}
        />
      ))}
    </>
  )
}

function ValueSection({ part, values, file }: { part: Part; values: JobValues; file: string }) {
  const isLong = values.tooLong.includes(part)
  return (
    <section class="value">
      <h2>
        {part === 'input' ? 'Input' : 'Output'}
        {!isLong && <Copy what={`the ${part}`} text={JSON.stringify(values[part], null, 2) ?? ''} />}
      </h2>
      {isLong ? (
        <p>
          This value is too large to display.{' '}
          <a href={to(file)} download={`${part}.json`} target="_blank" rel="noreferrer">
            Download as JSON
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
