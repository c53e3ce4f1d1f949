/**
 * Lays out a statechart from the innermost states outwards. An edge that crosses levels is split into one segment per
 * state. Dagre is not used, because it can neither end an edge at a nested box nor keep other edges out of one.
 */
import { type ChartState, type ChartTransition, isSendable } from '../../rules/entities/machine-chart.ts'
import { type Edge, edgeKey, edgesOf, eventLabel, rankStates } from './edges.ts'
import { layOutRows, type Node, PORT_GAP, type Point, type Port, type Rect, type Segment, type Size } from './rows.ts'

/** A line below the name of a state: an invocation, or a transition that stays in the state. */
export interface Detail {
  readonly kind: 'invoke' | 'self' | 'action' | 'forbidden'
  readonly text: string
  readonly key: string
}

export interface Box extends Node {
  readonly state: ChartState
  readonly details: readonly Detail[]
  /** The area of the name and the details, in the top left corner. */
  readonly heading: Size
}

export interface Label extends Rect {
  readonly lines: readonly string[]
  readonly isEvent: boolean
}

export interface Arrow {
  readonly key: string
  /** Null for the arrow to an initial state, whose label is a dot. */
  readonly source: string | null
  readonly target: string
  readonly label: Label
  readonly points: readonly Point[]
}

export interface ChartLayout extends Size {
  /** Parents come before their children. */
  readonly boxes: readonly Box[]
  readonly arrows: readonly Arrow[]
}

export interface LayoutOptions {
  readonly measure: (text: string, fontPx: number) => number
  /** The space for a count next to each name. */
  readonly badgeWidth: number
}

/** These sizes match `machine.css`. */
const NAME = { fontPx: 13, height: 34, padding: 26, markWidth: 22, widthMin: 96 }
const LINE = { fontPx: 11, height: 16, padding: 20 }
/** About 130 characters. Only a text that is wider than a whole frame is truncated. */
const TEXT_WIDTH_MAX = 900
const PADDING = 14
const DOT_SIZE = 8

/** A finished state. `parts` has everything that moves with it, and `ports` has the edges that cross its border. */
interface Placed {
  readonly box: Box
  readonly boxes: readonly Box[]
  readonly parts: readonly Point[]
  readonly ports: ReadonlyMap<Trace, number>
}

/** An edge in top-down direction, with the points that it has so far. */
interface Trace extends Omit<Arrow, 'points'> {
  readonly upper: readonly ChartState[]
  readonly lower: readonly ChartState[]
  readonly depth: number
  readonly pointsUp: boolean
  readonly upperPoints: Point[]
  readonly lowerPoints: Point[]
}

interface Context extends LayoutOptions {
  readonly ranks: ReadonlyMap<ChartState, number>
  readonly traces: Trace[]
}

export function layOutChart(root: ChartState, options: LayoutOptions): ChartLayout {
  const edges = edgesOf(root)
  const context: Context = { ...options, ranks: rankStates(root, edges), traces: [] }
  context.traces.push(...initialTraces([root]), ...edges.map((edge) => toTrace(edge, context)))
  const { box, boxes } = placeState(root, 1, context)
  const arrows = context.traces.map(({ key, source, target, label, pointsUp, upperPoints, lowerPoints }) => {
    const points = [...upperPoints, ...lowerPoints].filter(
      ({ x }, index, all) => all[index - 1]?.x !== x || all[index + 1]?.x !== x,
    )
    return { key, source, target, label, points: pointsUp ? points.reverse() : points }
  })
  return { width: box.width, height: box.height, boxes, arrows }
}

/** Widths are even, so that centred lines stay on whole pixels. */
const textWidth = (texts: readonly string[], fontPx: number, { measure }: Context): number =>
  2 * Math.ceil(Math.min(TEXT_WIDTH_MAX, Math.max(0, ...texts.map((text) => measure(text, fontPx)))) / 2)

const linesOf = (transition: ChartTransition): string[] =>
  transition.guard === undefined ? [eventLabel(transition)] : [eventLabel(transition), `[${transition.guard}]`]

function initialTraces(upper: readonly ChartState[]): readonly Trace[] {
  return (upper.at(-1)?.states ?? []).flatMap((state) => {
    const lower = [...upper, state]
    const label = { x: 0, y: 0, width: DOT_SIZE, height: DOT_SIZE, lines: [], isEvent: false }
    const ends = { key: state.id, source: null, target: state.id, upper, lower, depth: upper.length }
    const trace = { ...ends, label, pointsUp: false, upperPoints: [], lowerPoints: [] }
    return [...(state.isInitial ? [trace] : []), ...initialTraces(lower)]
  })
}

function toTrace({ key, transition, source, target, depth }: Edge, context: Context): Trace {
  const [from, to] = [source[depth], target[depth]].map((state) => state && context.ranks.get(state))
  const pointsUp = from !== undefined && to !== undefined && from > to
  const lines = linesOf(transition)
  if (from === undefined) lines.push(depth === 1 ? 'from any state' : `anywhere in ${source.at(-1)?.key}`)
  const size = { width: textWidth(lines, LINE.fontPx, context) + LINE.padding, height: lines.length * LINE.height + 4 }
  const label = { x: 0, y: 0, ...size, lines, isEvent: isSendable(transition.on) }
  const [upper, lower] = pointsUp ? [target, source] : [source, target]
  const ids = { source: source.at(-1)?.id ?? '', target: target.at(-1)?.id ?? '' }
  return { key, ...ids, label, upper, lower, depth, pointsUp, upperPoints: [], lowerPoints: [] }
}

function detailsOf({ id, invokes, transitions }: ChartState): readonly Detail[] {
  const staying = transitions.flatMap((transition): Detail | [] => {
    const { on, targets, isForbidden } = transition
    const detail = { text: linesOf(transition).join(' '), key: edgeKey(id, on) }
    if (targets.length === 0) return { ...detail, kind: isForbidden ? 'forbidden' : 'action' }
    return targets.includes(id) ? { ...detail, kind: 'self' } : []
  })
  return [...invokes.map((text): Detail => ({ kind: 'invoke', text, key: '' })), ...staying]
}

/** Returns the box of a state without its children. It is wide enough for the edges that end at it. */
function emptyBox(state: ChartState, context: Context): Box {
  const details = detailsOf(state)
  const markWidth = state.type === 'atomic' || state.type === 'compound' ? 0 : NAME.markWidth
  const nameWidth = textWidth([state.key], NAME.fontPx, context) + markWidth + context.badgeWidth
  const detailWidth =
    textWidth(
      details.map(({ text }) => text),
      LINE.fontPx,
      context,
    ) + LINE.padding
  const heading = {
    width: Math.max(nameWidth, detailWidth) + NAME.padding,
    height: NAME.height + details.length * LINE.height,
  }
  const degree = (end: 'upper' | 'lower'): number =>
    context.traces.filter((trace) => trace[end].at(-1) === state && trace[end].length > trace.depth).length
  const width = Math.max(NAME.widthMin, heading.width, (Math.max(degree('upper'), degree('lower')) + 1) * PORT_GAP)
  return { state, details, heading, x: 0, y: 0, width, height: heading.height, rank: context.ranks.get(state) ?? 0 }
}

/** `depth` is the index of the state's children in a path. */
function placeState(state: ChartState, depth: number, context: Context): Placed {
  const box = emptyBox(state, context)
  const ports = new Map<Trace, number>()
  if (state.states.length === 0) return { box, boxes: [box], parts: [], ports }
  const children = state.states.map((child) => placeState(child, depth + 1, context))
  if (state.type === 'parallel')
    stretchRegions(
      children.map((child) => child.box),
      context,
    )
  const segments = context.traces.flatMap((trace) => toSegment(trace, depth, children) ?? [])
  const size = layOutRows(
    children.map((child) => child.box),
    segments,
  )
  for (const child of children) move(child.parts, child.box)
  const parts = [
    ...children.flatMap((child) => [child.box, ...child.parts]),
    ...segments.flatMap(({ points, label }) => (label === null ? points : [...points, label])),
  ]
  // An edge that enters from above must pass to the right of the heading.
  const entries = segments.flatMap(({ upper, points }) => (upper === 'border' ? (points[0]?.x ?? []) : []))
  const left = Math.max(PADDING, Math.ceil((box.width - size.width) / 2), box.heading.width - Math.min(...entries))
  move(parts, { x: left, y: box.height })
  box.width = 2 * Math.ceil(Math.max(box.width, left + size.width + PADDING) / 2)
  box.height += size.height + PADDING
  for (const { trace, upper, lower, points } of segments) {
    const [first, last] = [points[0], points.at(-1)] as [Point, Point]
    if (lower === 'border') last.y = box.height
    if (trace.depth < depth) ports.set(trace, upper === 'border' ? first.x : last.x)
    if (upper === 'border') trace.lowerPoints.unshift(...points)
    else trace.upperPoints.push(...points)
  }
  return { box, boxes: [box, ...children.flatMap(({ boxes }) => boxes)], parts, ports }
}

/** Gives parallel regions the same height. A region that is a target keeps its own, as an edge may end inside it. */
function stretchRegions(regions: readonly Box[], { traces }: Context): void {
  const height = Math.max(...regions.map((box) => box.height))
  for (const box of regions)
    if (box.state.states.length > 0 && !traces.some(({ target }) => target === box.state.id)) box.height = height
}

/** Returns null if the edge does not touch any of these siblings. */
function toSegment(trace: Trace, depth: number, siblings: readonly Placed[]): (Segment & { trace: Trace }) | null {
  if (trace.depth > depth) return null
  const [upper, lower] = [trace.upper, trace.lower].map((path): Port | undefined => {
    const child = siblings.find(({ box }) => box.state === path[depth])
    return child && { node: child.box, x: child.ports.get(trace) }
  })
  if (upper === undefined && lower === undefined) return null
  const label = trace.depth === depth ? trace.label : null
  const start = upper ?? (label === null ? 'border' : 'label')
  return { trace, upper: start, lower: lower ?? 'border', label, pointsUp: trace.pointsUp, points: [] }
}

function move(points: readonly Point[], by: Point): void {
  for (const point of points) {
    point.x += by.x
    point.y += by.y
  }
}
