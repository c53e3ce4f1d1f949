/** Streams: how far each group is behind, who reads which partition, and what is kept. */
import type { StreamGroupRow, Streams } from '../../api.ts'
import { age, listed, many, number, span } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { type Column, None, Table } from '../parts/table.tsx'
import { useAnswer } from '../requests.ts'

const EVERY_MS = 5_000
/** Events that wait for less are no news. */
const SLOW_MS = 60_000
const SHOWN = 20

type Stream = Streams['streams'][number]
type Place = StreamGroupRow['partitions'][number]
type Row = StreamGroupRow & { readonly waitsMs: number | null }

export function StreamsScreen() {
  const look = useAnswer<Streams>('streams', { everyMs: EVERY_MS })
  return (
    <Shown look={look}>
      {({ streams, nowMs }) => (
        <>
          <Head title={headline(streams)} note={streams.length > 0 && `${many(streams.length, 'stream')} in all`} />
          {streams.length === 0 && (
            <Empty title="There are no streams yet">
              <p>Events of a stream are kept, and any number of groups read them in order. The first one makes it:</p>
              <pre>
                <code>{"await hf.stream('orders').publish('order_created', { orderId: 17 })"}</code>
              </pre>
            </Empty>
          )}
          {streams.map((stream) => (
            <StreamPart key={stream.stream} stream={stream} nowMs={nowMs} />
          ))}
        </>
      )}
    </Shown>
  )
}

const hasStopped = ({ partitions }: StreamGroupRow): boolean => partitions.some(({ isStopped }) => isStopped)

function headline(streams: readonly Stream[]): string {
  if (streams.length === 0) return 'Streams'
  const stopped = streams.flatMap(({ stream, groups }) =>
    groups.filter(hasStopped).map(({ group }) => `${group} of ${stream}`),
  )
  if (stopped.length > 0) return `${listed(stopped)} ${stopped.length === 1 ? 'has' : 'have'} stopped`
  const lag = streams.flatMap(({ groups }) => groups).reduce((most, group) => Math.max(most, group.lag), 0)
  return lag === 0 ? 'All groups have read everything' : `No group is more than ${many(lag, 'event')} behind`
}

function story({ keep, partitions }: Stream): string {
  const events = partitions.reduce((sum, { first, end }) => sum + end + 1 - first, 0)
  const until = [
    keep.ageMs !== null && `for ${span(keep.ageMs)}`,
    keep.events !== null && `the newest ${number(keep.events)} of each`,
  ].filter((part) => part !== false)
  return `${many(events, 'event')} in ${many(partitions.length, 'partition')}, kept ${until.length === 0 ? 'for ever' : until.join(', ')}.`
}

function StreamPart({ stream, nowMs }: { stream: Stream; nowMs: number }) {
  const { stream: name, partitions, groups } = stream
  const rows = groups
    .map((group): Row => ({ ...group, waitsMs: group.nextAt === null ? null : Math.max(0, nowMs - group.nextAt) }))
    .sort((one, other) => Number(hasStopped(other)) - Number(hasStopped(one)) || other.lag - one.lag)
  return (
    <section class="part">
      <h2>{name}</h2>
      <p class="second">
        {story(stream)} {groups.length === 0 && 'No group reads it.'}
      </p>
      {rows.length > 0 && (
        <Table
          name={`Groups of ${name}`}
          columns={GROUPS}
          rows={rows}
          keyOf={({ group }) => group}
          details={(group) => (
            <Partitions name={`Partitions of ${group.group}`} columns={PLACES} rows={byNeed(group.partitions)} />
          )}
        />
      )}
      <Partitions name={`Partitions of ${name}`} columns={KEPT} rows={partitions} />
    </section>
  )
}

const byNeed = (places: readonly Place[]): readonly Place[] =>
  [...places].sort((one, other) => Number(other.isStopped) - Number(one.isStopped) || other.lag - one.lag)

interface PartitionsProps<Partition> {
  readonly name: string
  readonly columns: readonly Column<Partition>[]
  readonly rows: readonly Partition[]
}

function Partitions<Partition extends { readonly partition: number }>(props: PartitionsProps<Partition>) {
  const { rows } = props
  return (
    <>
      <Table {...props} isNarrow rows={rows.slice(0, SHOWN)} keyOf={({ partition }) => String(partition)} />
      {rows.length > SHOWN && <p class="second">and {many(rows.length - SHOWN, 'more partition')}</p>}
    </>
  )
}

/** `worker-1 (3), worker-2`: who has how many partitions. */
function holders({ partitions }: StreamGroupRow): string {
  const counts = new Map<string, number>()
  for (const { consumer, isStopped } of partitions)
    if (consumer !== null && !isStopped) counts.set(consumer, (counts.get(consumer) ?? 0) + 1)
  return [...counts].map(([consumer, count]) => (count === 1 ? consumer : `${consumer} (${count})`)).join(', ')
}

const GROUPS: readonly Column<Row>[] = [
  { head: 'group', phone: 'above', cell: ({ group }) => group },
  {
    head: 'state',
    phone: 'above',
    cell: (row) => {
      if (hasStopped(row)) return <span class="queue-state is-bad">stopped</span>
      if (row.lag === 0) return <span class="queue-state is-good">has read all</span>
      return <span class={`queue-state is-${(row.waitsMs ?? 0) >= SLOW_MS ? 'warn' : 'quiet'}`}>behind</span>
    },
  },
  { head: 'events behind', isNumber: true, cell: ({ lag }) => (lag === 0 ? <None /> : number(lag)) },
  { head: 'next waits for', isNumber: true, cell: ({ waitsMs }) => (waitsMs === null ? <None /> : age(waitsMs)) },
  { head: 'worst partition', isNumber: true, cell: ({ worst }) => worst ?? <None /> },
  { head: 'consumers', isWide: true, cell: (row) => holders(row) || <None /> },
]

const PLACES: readonly Column<Place>[] = [
  { head: 'partition', cell: ({ partition }) => partition },
  { head: 'read up to', isNumber: true, cell: ({ offset }) => number(offset) },
  { head: 'behind', isNumber: true, cell: ({ lag }) => (lag === 0 ? <None /> : number(lag)) },
  {
    head: 'consumer',
    isWide: true,
    cell: ({ consumer, isStopped }) =>
      isStopped ? <span class="queue-state is-bad">stopped</span> : (consumer ?? <None />),
  },
]

const KEPT: readonly Column<Stream['partitions'][number]>[] = [
  { head: 'partition', cell: ({ partition }) => partition },
  { head: 'first event', isNumber: true, cell: ({ first, end }) => (first > end ? <None /> : number(first)) },
  { head: 'last event', isNumber: true, cell: ({ first, end }) => (first > end ? <None /> : number(end)) },
  { head: 'kept', isWide: true, cell: ({ first, end }) => many(end + 1 - first, 'event') },
]
