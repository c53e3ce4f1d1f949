/** What a job waited for and what waits for it, drawn; too many of them, and on a telephone, as a list. */
import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { JobId, JobState } from '../../../core/job.ts'
import type { Job } from '../../job-api.ts'
import { Act } from '../parts/act.tsx'
import { State, StateSign } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { tellError } from '../parts/toast.tsx'
import { askOnce } from '../requests.ts'
import { jobPath, to } from '../routes.ts'
import {
  drawFamily,
  FAMILY_DRAWN_MAX,
  type Family,
  type FamilyPicture,
  familyOf,
  type Kin,
  MEMBER,
} from './dependencies-graph.ts'

/** Jobs that one press asks about. */
const ASKED_MAX = 20

const kinOf = ({ job: { id, state }, parents, children }: Job): Kin => ({ id, state, parents, children })

const dependenciesOf = ({ links }: Family): string => links.map(([parent, child]) => `${parent} ${child}`).join('\n')

export function FamilyTab({ job }: { job: Job }) {
  const others = useSignal<readonly Kin[]>([])
  const family = familyOf([...others.value, kinOf(job)])
  const further = async (): Promise<void> => {
    const asked = family.rim.slice(0, ASKED_MAX)
    const found = await Promise.all(
      asked.map((id) =>
        askOnce<Job>(jobPath(id).slice(1)).then(kinOf, () => ({
          id,
          state: null,
          parents: [],
          children: { count: 0, first: [] },
        })),
      ),
    )
    others.value = [...others.value, ...found]
  }
  const isDrawn = family.members.size <= FAMILY_DRAWN_MAX
  return (
    <div class={isDrawn ? 'family is-drawn' : 'family'}>
      {isDrawn && <Picture family={family} own={job.job.id} />}
      <List family={family} own={job.job.id} />
      {family.unnamed > 0 && <p class="second">{family.unnamed} more wait for them, or did.</p>}
      {family.rim.length > 0 && <Act label="Look one further" does={further} />}
    </div>
  )
}

function Picture({ family, own }: { family: Family; own: JobId }) {
  const picture = useSignal<FamilyPicture | null>(null)
  useEffect(() => {
    drawFamily(family).then((drawn) => {
      picture.value = drawn
    }, tellError)
  }, [dependenciesOf(family)])
  if (picture.value === null) return null
  const { width, height, members, lines } = picture.value
  return (
    <div class="picture" style={{ width: `${width}px`, height: `${height}px` }}>
      <svg width={width} height={height} aria-hidden="true">
        {lines.map((line) => (
          <path key={line} class="kinship" d={line} />
        ))}
      </svg>
      {members.map(({ id, x, y }) => (
        <div key={id} class="member" style={{ left: `${x - MEMBER.width / 2}px`, top: `${y - MEMBER.height / 2}px` }}>
          <Member id={id} state={family.members.get(id) ?? null} isOwn={id === own} />
        </div>
      ))}
    </div>
  )
}

const List = ({ family: { members }, own }: { family: Family; own: JobId }) => (
  <ul>
    {[...members].map(([id, state]) => (
      <li key={id}>
        <Member id={id} state={state} isOwn={id === own} />
        {state === null ? <span class="second">not there any more</span> : <State state={state} />}
      </li>
    ))}
  </ul>
)

function Member({ id, state, isOwn }: { id: JobId; state: JobState | null; isOwn: boolean }) {
  const queue = id.slice(0, id.lastIndexOf('/'))
  const text = (
    <>
      {state !== null && <StateSign state={state} />}
      <span class="whom">
        <Text>{queue}</Text> <span class="id">…{id.slice(-6)}</span>
      </span>
    </>
  )
  return isOwn ? <b aria-current="true">{text}</b> : <a href={to(jobPath(id))}>{text}</a>
}
