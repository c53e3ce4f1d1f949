/**
 * Lays out the inside of one state from top to bottom. Odd rows hold the child states, and even rows hold the labels.
 * An edge passes a row in a column of its own, and turns only between rows. It therefore never meets a box or a label.
 */
import { type Block, type Connector, placeColumns } from './columns.ts'

export interface Point {
  x: number
  y: number
}

export interface Size {
  width: number
  height: number
}

export interface Rect extends Point, Size {}

export interface Node extends Rect {
  readonly rank: number
}

export interface Port {
  readonly node: Node
  /** The distance from the node's left side, if the edge continues inside the node. */
  readonly x: number | undefined
}

/** The part of an edge within one state. It can start at its own label, and start or end at the state's border. */
export interface Segment {
  readonly upper: Port | 'border' | 'label'
  readonly lower: Port | 'border'
  readonly label: Rect | null
  readonly pointsUp: boolean
  /** From top to bottom. `layOutRows` fills it. */
  readonly points: Point[]
}

/** Where a segment crosses a channel between its column and a node. */
interface Turn extends Connector {
  readonly port: Port
  readonly column: Block
  portX: number
  track: number
}

export const PORT_GAP = 14
const CHANNEL_HEIGHT = 15
const TRACK_GAP = 9

const rowOf = ({ rank }: Node): number => 2 * rank + 1
const fromX = ({ upper, column, portX }: Turn): number => (upper.block === column ? column.x : portX)
const toX = ({ upper, column, portX }: Turn): number => (upper.block === column ? portX : column.x)

/** Positions the nodes, labels and points. Returns their total size. */
export function layOutRows(nodes: readonly Node[], segments: readonly Segment[]): Size {
  const lastRow = Math.max(...nodes.map(rowOf)) + 1
  const blocks = new Map(nodes.map((node) => [node, { firstRow: rowOf(node), widths: [node.width], x: 0 }]))
  const routes = segments.map((segment) => toRoute(segment, blocks, lastRow))
  const turns = routes.flatMap(({ start, end }) => [start ?? [], end ?? []].flat())
  // The first order puts each column next to the node that it leads to.
  const ordered = [...blocks].flatMap(([node, block]) => [
    ...routes.filter(({ start, end }) => (end ?? start)?.port.node === node).map(({ column }) => column),
    block,
  ])
  placeColumns(ordered, turns)
  const width = alignLeft(ordered)
  const cells = [
    ...[...blocks].map(([rect, block]) => ({ rect, block, row: block.firstRow })),
    ...routes.flatMap(({ segment: { label }, column, labelRow }) =>
      label ? { rect: label, block: column, row: labelRow } : [],
    ),
  ]
  for (const { rect, block } of cells) rect.x = block.x - rect.width / 2
  for (const node of nodes)
    for (const row of [rowOf(node) - 1, rowOf(node)])
      placePorts(
        node,
        turns.filter((turn) => turn.port.node === node && turn.row === row),
      )
  const channelTops: number[] = []
  let height = 0
  for (let row = 0; row <= lastRow; row += 1) {
    const rects = cells.filter((cell) => cell.row === row).map(({ rect }) => rect)
    const rowHeight = Math.max(0, ...rects.map((rect) => rect.height))
    for (const rect of rects) rect.y = height + (row % 2 === 0 ? (rowHeight - rect.height) / 2 : 0)
    channelTops.push(height + rowHeight)
    height += rowHeight + assignTracks(turns.filter((turn) => turn.row === row))
  }
  for (const route of routes) route.segment.points.push(...pointsOf(route, channelTops, height))
  return { width, height }
}

interface Route {
  readonly segment: Segment
  readonly column: Block
  readonly labelRow: number
  readonly start: Turn | null
  readonly end: Turn | null
}

function toRoute(segment: Segment, blocks: ReadonlyMap<Node, Block>, lastRow: number): Route {
  const { upper, lower, label, pointsUp } = segment
  const endRow = lower === 'border' ? lastRow : rowOf(lower.node) - 1
  const firstRow = typeof upper === 'string' ? { border: 0, label: endRow }[upper] : rowOf(upper.node) + 1
  const labelRow = pointsUp ? endRow : firstRow
  const widths = Array<number>(endRow - firstRow + 1)
    .fill(0)
    .with(labelRow - firstRow, label?.width ?? 0)
  const column = { firstRow, widths, x: 0 }
  const turnAt = (port: Port | string, row: number): Turn | null => {
    if (typeof port === 'string') return null
    const atNode = {
      block: blocks.get(port.node) as Block,
      offset: port.x === undefined ? 0 : port.x - port.node.width / 2,
    }
    const atColumn = { block: column, offset: 0 }
    const anchors = row < firstRow ? { upper: atNode, lower: atColumn } : { upper: atColumn, lower: atNode }
    return { ...anchors, row, port, column, portX: 0, track: 0 }
  }
  return { segment, column, labelRow, start: turnAt(upper, firstRow - 1), end: turnAt(lower, endRow) }
}

/** Returns the total width. */
function alignLeft(blocks: readonly Block[]): number {
  const left = Math.min(...blocks.map(({ x, widths }) => x - Math.max(...widths) / 2))
  for (const block of blocks) block.x = Math.round(block.x - left)
  return Math.max(...blocks.map(({ x, widths }) => x + Math.max(...widths) / 2))
}

/** Spreads the edges along one side of a node, each as close to its column as possible. */
function placePorts(node: Node, turns: readonly Turn[]): void {
  const fixed = turns.filter(({ port }) => port.x !== undefined)
  for (const turn of fixed) turn.portX = node.x + (turn.port.x ?? 0)
  const free = turns.filter(({ port }) => port.x === undefined).sort((a, b) => a.column.x - b.column.x)
  let min = node.x + PORT_GAP
  for (const [index, turn] of free.entries()) {
    const max = node.x + node.width - PORT_GAP * (free.length - index)
    const { x } = turn.column
    // An edge that has to turn anyway looks better away from the corner.
    const inset = x < min || x > max ? Math.min(PORT_GAP, (max - min) / 2) : 0
    turn.portX = Math.max(min + inset, Math.min(max - inset, x))
    min = turn.portX + PORT_GAP
    const near = fixed.find(({ portX }) => Math.abs(portX - turn.portX) < TRACK_GAP)
    if (near !== undefined) turn.portX = near.portX + (turn.portX < near.portX ? -TRACK_GAP : TRACK_GAP)
  }
}

/** Gives overlapping horizontal lines of a channel different tracks. Returns the channel's height. */
function assignTracks(turns: readonly Turn[]): number {
  const lead = (turn: Turn): number => Math.sign(toX(turn) - fromX(turn)) * fromX(turn)
  const isLeftOf = (a: Turn, b: Turn): boolean => Math.max(fromX(a), toX(a)) + TRACK_GAP < Math.min(fromX(b), toX(b))
  const waiting = turns.filter((turn) => fromX(turn) !== toX(turn)).sort((a, b) => lead(b) - lead(a))
  const placed: Turn[] = []
  while (waiting.length > 0) {
    // A line must leave a position before another line arrives there.
    const next = waiting.findIndex((turn) =>
      waiting.every((other) => other === turn || Math.abs(fromX(other) - toX(turn)) > 4),
    )
    const [turn] = waiting.splice(Math.max(0, next), 1) as [Turn]
    const overlapping = placed.filter((other) => !isLeftOf(other, turn) && !isLeftOf(turn, other))
    turn.track = 1 + Math.max(0, ...overlapping.map(({ track }) => track))
    placed.push(turn)
  }
  return Math.max(0, ...turns.map(({ track }) => CHANNEL_HEIGHT + trackOffset(track)))
}

/** The first track leaves room for the head of an arrow that points up. */
const trackOffset = (track: number): number => (track === 0 ? 0 : 4 + track * TRACK_GAP)

function pointsOf({ segment, column: { x }, start, end }: Route, channelTops: number[], height: number): Point[] {
  const corners = (turn: Turn | null): Point[] => {
    if (turn === null || turn.track === 0) return []
    const y = (channelTops[turn.row] ?? 0) + trackOffset(turn.track)
    return [fromX(turn), toX(turn)].map((cornerX) => ({ x: cornerX, y }))
  }
  const above = start?.port.node ?? segment.label
  return [
    { x: start?.portX ?? x, y: above === null ? 0 : above.y + above.height },
    ...corners(start),
    ...corners(end),
    { x: end?.portX ?? x, y: end?.port.node.y ?? height },
  ]
}
