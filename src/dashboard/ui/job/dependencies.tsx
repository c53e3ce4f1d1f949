/** The "Dependencies" tab. It draws a graph, or shows a list on phones and for large graphs. */
import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { JobId, JobState } from '../../../core/job.ts'
import type { Job } from '../../job-api.ts'
import { ActionButton } from '../parts/action-button.tsx'
import { State, StateIcon } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { showError } from '../parts/toast.tsx'
import { fetchOnce } from '../requests.ts'
import { jobPath, to } from '../routes.ts'
import {
  type DependencyGraph,
  dependencyGraphOf,
  GRAPH_NODES_MAX,
  type GraphLayout,
  layOutGraph,
  NODE_SIZE,
  type Relatives,
} from './dependencies-graph.ts'

/** The maximum number of jobs that one click on "Load more dependencies" fetches. */
const EXPAND_MAX = 20

const relativesOf = ({ job: { id, state }, parents, children }: Job): Relatives => ({ id, state, parents, children })

const edgeKeyOf = ({ edges }: DependencyGraph): string =>
  edges.map(([parent, child]) => `${parent} ${child}`).join('\n')

export function DependenciesTab({ job }: { job: Job }) {
  const others = useSignal<readonly Relatives[]>([])
  const graph = dependencyGraphOf([...others.value, relativesOf(job)])
  const expand = async (): Promise<void> => {
    const ids = graph.frontier.slice(0, EXPAND_MAX)
    const found = await Promise.all(
      ids.map((id) =>
        fetchOnce<Job>(jobPath(id).slice(1)).then(relativesOf, () => ({
          id,
          state: null,
          parents: [],
          children: { count: 0, first: [] },
        })),
      ),
    )
    others.value = [...others.value, ...found]
  }
  const isDrawn = graph.nodes.size <= GRAPH_NODES_MAX
  return (
    <div class={isDrawn ? 'dependencies is-drawn' : 'dependencies'}>
      {isDrawn && <Picture graph={graph} currentId={job.job.id} />}
      <List graph={graph} currentId={job.job.id} />
      {graph.unlisted > 0 && <p class="muted">{graph.unlisted} more child jobs are not shown.</p>}
      {graph.frontier.length > 0 && <ActionButton label="Load more dependencies" run={expand} />}
    </div>
  )
}

function Picture({ graph, currentId }: { graph: DependencyGraph; currentId: JobId }) {
  const picture = useSignal<GraphLayout | null>(null)
  useEffect(() => {
    layOutGraph(graph).then((layout) => {
      picture.value = layout
    }, showError)
  }, [edgeKeyOf(graph)])
  if (picture.value === null) return null
  const { width, height, nodes, lines } = picture.value
  return (
    <div class="picture" style={{ width: `${width}px`, height: `${height}px` }}>
      <svg width={width} height={height} aria-hidden="true">
        {lines.map((line) => (
          <path key={line} class="edge" d={line} />
        ))}
      </svg>
      {nodes.map(({ id, x, y }) => (
        <div
          key={id}
          class="node"
          style={{ left: `${x - NODE_SIZE.width / 2}px`, top: `${y - NODE_SIZE.height / 2}px` }}
        >
          <GraphNode id={id} state={graph.nodes.get(id) ?? null} isCurrent={id === currentId} />
        </div>
      ))}
    </div>
  )
}

const List = ({ graph: { nodes }, currentId }: { graph: DependencyGraph; currentId: JobId }) => (
  <ul>
    {[...nodes].map(([id, state]) => (
      <li key={id}>
        <GraphNode id={id} state={state} isCurrent={id === currentId} />
        {state === null ? <span class="muted">no longer stored</span> : <State state={state} />}
      </li>
    ))}
  </ul>
)

function GraphNode({ id, state, isCurrent }: { id: JobId; state: JobState | null; isCurrent: boolean }) {
  const queue = id.slice(0, id.lastIndexOf('/'))
  const text = (
    <>
      {state !== null && <StateIcon state={state} />}
      <span class="job-name-short">
        <Text>{queue}</Text> <span class="id">…{id.slice(-6)}</span>
      </span>
    </>
  )
  return isCurrent ? <b aria-current="true">{text}</b> : <a href={to(jobPath(id))}>{text}</a>
}
