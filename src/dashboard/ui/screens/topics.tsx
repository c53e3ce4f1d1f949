/** Topics: their partitions by how long the head of each has held up the others, and what can be done about a head that hangs. */
import { signal } from '@preact/signals'
import type { Topics } from '../../api.ts'
import { Act } from '../parts/act.tsx'
import { openDialog } from '../parts/dialog.tsx'
import { age, listed, many, number } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { JobLink, shortId } from '../parts/job-link.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { State } from '../parts/state.tsx'
import { type Column, None, Table } from '../parts/table.tsx'
import { tell } from '../parts/toast.tsx'
import { act, may, useAnswer } from '../requests.ts'
import { path } from '../routes.ts'

const EVERY_MS = 3_000
/** Heads that run for less are no news. */
const SLOW_MS = 60_000
const STUCK_MS = 300_000
const SHOWN = 20

type Topic = Topics['topics'][number]
type Partition = Topic['partitions'][number]
type Row = Partition & { readonly topic: string }

export function TopicsScreen() {
  const look = useAnswer<Topics>('topics', { everyMs: EVERY_MS })
  return (
    <Shown look={look}>
      {({ topics }) => (
        <>
          <Head title={headline(topics)} note={topics.length > 0 && `${many(topics.length, 'topic')} in all`} />
          {topics.length === 0 && (
            <Empty title="There are no topics yet">
              <p>Jobs of a topic that have the same key run one after the other, in the order in which they came:</p>
              <pre>
                <code>
                  {[
                    'const hf = await connect(url, { topics: { orders: { partitions: 8 } } })',
                    "await hf.enqueue(ship, order, { topic: 'orders', key: order.customer })",
                  ].join('\n')}
                </code>
              </pre>
            </Empty>
          )}
          {topics.map((topic) => (
            <TopicPart key={topic.topic} {...topic} />
          ))}
        </>
      )}
    </Shown>
  )
}

type Level = 'bad' | 'warn' | 'good' | 'quiet'

function levelOf({ depth, head, owner }: Partition): Level {
  if (head === null || depth === 0) return 'quiet'
  if (head.ageMs >= STUCK_MS || (owner === null && head.ageMs >= SLOW_MS)) return 'bad'
  return head.ageMs >= SLOW_MS || head.state === 'retry_wait' ? 'warn' : 'good'
}

function headline(topics: readonly Topic[]): string {
  if (topics.length === 0) return 'Topics'
  const stuck = topics.filter(({ partitions }) => partitions.some((each) => levelOf(each) === 'bad'))
  return stuck.length === 0
    ? 'All topics move on'
    : `${listed(stuck.map(({ topic }) => topic))} ${stuck.length === 1 ? 'is' : 'are'} held up`
}

function story(partitions: readonly Partition[]): string {
  const depth = partitions.reduce((sum, each) => sum + each.depth, 0)
  const stuck = partitions.filter((each) => levelOf(each) === 'bad')
  const waiting = `${many(depth, 'job')} in ${many(partitions.length, 'partition')}`
  if (stuck.length === 0)
    return depth === 0
      ? `Nothing waits in its ${many(partitions.length, 'partition')}.`
      : `${waiting}, and all of them move on.`
  const behind = stuck.reduce((sum, each) => sum + each.depth - 1, 0)
  return `${waiting}. In ${many(stuck.length, 'partition')} the first job holds up ${number(behind)} behind it.`
}

function TopicPart({ topic, partitions }: Topic) {
  const rows = partitions
    .filter(({ depth }) => depth > 0)
    .map((partition) => ({ ...partition, topic }))
    .sort((one, other) => (other.head?.ageMs ?? 0) - (one.head?.ageMs ?? 0))
  return (
    <section class="part">
      <h2>{topic}</h2>
      <p class="second">{story(partitions)}</p>
      <ul class="strip" aria-label={`Partitions of ${topic}`}>
        {partitions.map((each) => (
          <li key={each.partition} class={`is-${levelOf(each)}`} title={titleOf(each)}>
            <span class="for-ears">{titleOf(each)}</span>
          </li>
        ))}
      </ul>
      {rows.length > 0 && (
        <Table
          name={`Heads of ${topic}`}
          columns={COLUMNS}
          rows={rows.slice(0, SHOWN)}
          keyOf={({ partition }) => String(partition)}
        />
      )}
      {rows.length > SHOWN && (
        <p class="second">and {many(rows.length - SHOWN, 'more partition')} that were held up for less</p>
      )}
    </section>
  )
}

const titleOf = ({ partition, depth, head, owner }: Partition): string =>
  `partition ${partition}: ${depth === 0 ? 'empty' : many(depth, 'job')}${head === null ? '' : `, the first for ${age(head.ageMs)}`}${owner === null ? ', nobody runs it' : ''}`

const COLUMNS: readonly Column<Row>[] = [
  { head: 'partition', phone: 'above', cell: ({ partition }) => partition },
  { head: 'first job', phone: 'above', cell: ({ head }) => (head === null ? <None /> : <JobLink id={head.id} />) },
  { head: 'its state', phone: 'above', cell: ({ head }) => (head === null ? <None /> : <State state={head.state} />) },
  {
    head: 'for',
    isNumber: true,
    cell: (row) =>
      row.head === null ? <None /> : <span class={`queue-state is-${levelOf(row)}`}>{age(row.head.ageMs)}</span>,
  },
  { head: 'behind it', isNumber: true, cell: ({ depth }) => (depth < 2 ? <None /> : number(depth - 1)) },
  {
    head: 'worker',
    isWide: true,
    cell: ({ owner }) => owner ?? <span class="queue-state is-warn">nobody</span>,
  },
  {
    head: 'actions',
    isBare: true,
    isNumber: true,
    cell: (row) =>
      row.head !== null &&
      levelOf(row) !== 'good' &&
      may('fail-head') && <Act label="Fail it…" about={shortId(row.head.id)} does={() => askToFail(row)} />,
  },
]

const reason = signal('')

function askToFail({ topic, partition, head, depth }: Row): void {
  if (head === null) return
  reason.value = ''
  openDialog({
    title: `Fail the first job of partition ${partition}?`,
    body: (
      <>
        <p>
          <JobLink id={head.id} /> becomes a dead letter, from which it can be replayed.{' '}
          {depth > 1 ? `The next of the ${many(depth - 1, 'job')} behind it starts then.` : 'Nothing waits behind it.'}
        </p>
        <label class="field">
          <span>Why? It is kept with the job.</span>
          <input
            value={reason.value}
            maxLength={200}
            onInput={(event) => {
              reason.value = event.currentTarget.value
            }}
          />
        </label>
      </>
    ),
    label: 'Fail it',
    isSuspect: true,
    does: async () => {
      const why = reason.value.trim()
      await act(path('topics', topic, 'fail-head').slice(1), { partition, id: head.id, ...(why && { reason: why }) })
      tell(`${shortId(head.id)} is a dead letter. Partition ${partition} goes on.`)
    },
  })
}
