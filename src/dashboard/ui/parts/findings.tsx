/** What is wrong and what can be done about it, worst first; or that all is well. */
import { useSignal } from '@preact/signals'
import type { Overview, Verdict, VerdictAct } from '../../api.ts'
import { may } from '../requests.ts'
import { to } from '../routes.ts'
import { Act } from './act.tsx'
import { Icon } from './icon.tsx'
import { resumeQueue } from './pause.tsx'
import { Text } from './text.tsx'
import { Clock } from './time.tsx'

/** More would push the figures out of the window. */
const SHOWN = 5

export function Verdicts({ overview }: { overview: Overview }) {
  const { verdicts, lookedAt } = overview
  const isWhole = useSignal(false)
  if (verdicts.length === 0)
    return (
      <section class="verdicts is-good">
        <h1>
          <Icon name="check" />
          All is well
        </h1>
        <span class="second">
          looked at <Clock at={lookedAt} />
        </span>
      </section>
    )
  return (
    <section class="verdicts">
      <h1>{verdicts.length === 1 ? 'One thing needs you' : `${verdicts.length} things need you`}</h1>
      <ul>
        {(isWhole.value ? verdicts : verdicts.slice(0, SHOWN)).map((verdict) => (
          <Row key={`${verdict.kind} ${verdict.subject}`} {...verdict} />
        ))}
        {verdicts.length > SHOWN && (
          <li>
            <button type="button" class="button is-plain" onClick={() => (isWhole.value = !isWhole.value)}>
              {isWhole.value ? 'Show fewer' : `Show ${verdicts.length - SHOWN} more`}
            </button>
          </li>
        )}
      </ul>
    </section>
  )
}

function Row({ level, subject, text, acts }: Verdict) {
  return (
    <li class={`is-${level}`}>
      <Icon name="warn" />
      <p>
        <b>
          <Text>{subject}</Text>
        </b>{' '}
        <Text>{text}</Text>
      </p>
      <div class="actions">
        {acts.map((each) => (
          <Cure key={JSON.stringify(each)} cure={each} subject={subject} />
        ))}
      </div>
    </li>
  )
}

function Cure({ cure, subject }: { cure: VerdictAct; subject: string }) {
  if (cure.kind === 'open')
    return (
      <a class="button is-plain" href={to(cure.to)}>
        {cure.label}
        <span class="for-ears"> {subject}</span>
      </a>
    )
  return may('pause') ? <Act label="Resume" about={subject} kind="main" does={() => resumeQueue(cure.queue)} /> : null
}
