/** The "Dependencies" tab. It draws a graph, or shows a list on phones and for large graphs. */
import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { JobId, JobState } from '../../../core/job.ts'
import type { Job } from '../../job-api.ts'
import { ActionButton } from '../parts/action-button.tsx'
import { shortId } from '../parts/job-link.tsx'
import { State, StateIcon } from '../parts/state.tsx'
import { Text } from '../parts/text.tsx'
import { showError } from '../parts/toast.tsx'
import { fetchOnce } from '../requests.ts'
import { href, jobApiPath, jobPath } from '../routes.ts'
import {
  buildDependencyGraph,
  type DependencyGraph,
  GRAPH_NODES_MAX,
  type GraphLayout,
  layOutGraph,
  NODE_SIZE,
  type Relatives,
} from './dependencies-graph.ts'

/** The maximum number of jobs that one click on "Load more dependencies" fetches. */
const EXPAND_MAX = 20

const toRelatives = ({ job: { id, state }, parents, children }: Job): Relatives => ({ id, state, parents, children })

const missingJob = (id: JobId): Relatives => ({ id, state: null, parents: [], children: { count: 0, first: [] } })

const edgeKeyOf = ({ edges }: DependencyGraph): string =>
  edges.map(([parent, child]) => `${parent} ${child}`).join('\n')

export function DependenciesTab({ job }: { job: Job }) {
  const loadedRelatives = useSignal<readonly Relatives[]>([])
  const graph = buildDependencyGraph([...loadedRelatives.value, toRelatives(job)])
  const expand = async (): Promise<void> => {
    const ids = graph.frontier.slice(0, EXPAND_MAX)
    const relatives = await Promise.all(
      ids.map((id) => fetchOnce<Job>(jobApiPath(id)).then(toRelatives, () => missingJob(id))),
    )
    loadedRelatives.value = [...loadedRelatives.value, ...relatives]
  }
  const isDrawn = graph.nodes.size <= GRAPH_NODES_MAX
  return (
    <div class={isDrawn ? 'dependencies is-drawn' : 'dependencies'}>
      {isDrawn && <GraphDiagram graph={graph} currentId={job.job.id} />}
      <NodeList graph={graph} currentId={job.job.id} />
      {graph.unlisted > 0 && <p class="muted">{graph.unlisted} more child jobs are not shown.</p>}
      {graph.frontier.length > 0 && <ActionButton label="Load more dependencies" run={expand} />}
    </div>
  )
}

function GraphDiagram({ graph, currentId }: { graph: DependencyGraph; currentId: JobId }) {
  const graphLayout = useSignal<GraphLayout | null>(null)
  useEffect(() => {
    layOutGraph(graph).then((layout) => {
      graphLayout.value = layout
    }, showError)
  }, [edgeKeyOf(graph)])
  if (graphLayout.value === null) return null
  const { width, height, nodes, lines } = graphLayout.value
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

const NodeList = ({ graph: { nodes }, currentId }: { graph: DependencyGraph; currentId: JobId }) => (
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
        <Text>{queue}</Text> <span class="id">{shortId(id)}</span>
      </span>
    </>
  )
  return isCurrent ? <b aria-current="true">{text}</b> : <a href={href(jobPath(id))}>{text}</a>
}
