/**
 * Chooses the horizontal positions within one state. A block is a child state, or the vertical part of an edge. All
 * blocks share one left-to-right order, so edges can cross only in the channels between rows.
 */

export interface Block {
  readonly firstRow: number
  /** Its width in each row that it spans. */
  readonly widths: readonly number[]
  /** Its centre. `placeColumns` sets it. */
  x: number
}

export interface Anchor {
  readonly block: Block
  /** The distance from the block's centre. */
  readonly offset: number
}

/** Connects two blocks across the channel below `row`. */
export interface Connector {
  readonly row: number
  readonly upper: Anchor
  readonly lower: Anchor
}

/** The minimum distance between the centres of two items. */
interface Separation {
  readonly left: { x: number }
  readonly right: { x: number }
  readonly distance: number
}

const GAP = 20
/** Crossing reduction takes more than quadratic time, so a larger state keeps its given order. */
const SIFTED_BLOCKS_MAX = 150
const SIFTING_ROUNDS = 3
const RELAXATION_ROUNDS = 80

const xOf = ({ block, offset }: Anchor): number => block.x + offset
const touches = ({ upper, lower }: Connector, block: Block): boolean => upper.block === block || lower.block === block

export function placeColumns(given: readonly Block[], connectors: readonly Connector[]): void {
  const blocks = given.length > SIFTED_BLOCKS_MAX ? given : reduceCrossings(given, connectors)
  const separations = separationsOf(blocks)
  const own = new Map(blocks.map((block) => [block, connectors.filter((each) => touches(each, block))]))
  /** The positions at which one of the block's connectors is straight. */
  const straightAt = (block: Block): number[] =>
    (own.get(block) ?? []).map(({ upper, lower }) =>
      upper.block === block ? xOf(lower) - upper.offset : xOf(upper) - lower.offset,
    )
  for (const block of blocks) block.x = 0
  for (let round = 0; round < RELAXATION_ROUNDS; round += 1) {
    for (const block of blocks) block.x = straightAt(block).reduce((sum, x, _, all) => sum + x / all.length, 0)
    separate(blocks, separations)
  }
  for (const block of blocks.toSorted((a, b) => a.firstRow - b.firstRow)) {
    const above = straightAt(block).filter((_, index) => own.get(block)?.[index]?.lower.block === block)
    straighten(block, above.length === 1 ? above : [], separations)
  }
}

/** Moves a block to the first of `positions` that is free. */
function straighten(block: Block, positions: readonly number[], separations: readonly Separation[]): void {
  const isFree = (x: number): boolean =>
    separations.every(
      ({ left, right, distance }) =>
        (left !== block || right.x - x >= distance - GAP / 2) && (right !== block || x - left.x >= distance - GAP / 2),
    )
  block.x = positions.find(isFree) ?? block.x
}

/** Moves each block in turn to the place in the order where it causes the fewest crossings. */
function reduceCrossings(given: readonly Block[], connectors: readonly Connector[]): readonly Block[] {
  const verticals = given.flatMap((block) => {
    const anchor = { block, offset: 0 }
    return block.widths.slice(1).map((_, index) => ({ row: block.firstRow + index, upper: anchor, lower: anchor }))
  })
  const all = [...connectors, ...verticals]
  const side = (a: Anchor, b: Anchor): number => a.block.x - b.block.x || a.offset - b.offset
  const blocks = [...given]
  for (let round = 0; round < SIFTING_ROUNDS; round += 1)
    for (const block of given) {
      for (const [index, each] of blocks.entries()) each.x = index
      const pairs = all
        .filter((each) => touches(each, block))
        // Two vertical parts never cross.
        .flatMap((a) =>
          (a.upper === a.lower ? connectors : all).filter(({ row }) => row === a.row).map((b) => ({ a, b })),
        )
      const crossings = (): number =>
        pairs.filter(({ a, b }) => side(a.upper, b.upper) * side(a.lower, b.lower) < 0).length
      let best = { x: block.x, count: crossings() }
      for (block.x = -0.5; block.x < blocks.length && best.count > 0; block.x += 1) {
        const count = crossings()
        if (count < best.count) best = { x: block.x, count }
      }
      block.x = best.x
      blocks.sort((a, b) => a.x - b.x)
    }
  return blocks
}

function separationsOf(blocks: readonly Block[]): readonly Separation[] {
  const lastInRow = new Map<number, { block: Block; width: number }>()
  return blocks.flatMap((block) =>
    block.widths.flatMap((width, index) => {
      const last = lastInRow.get(block.firstRow + index)
      lastInRow.set(block.firstRow + index, { block, width })
      return last === undefined ? [] : { left: last.block, right: block, distance: (last.width + width) / 2 + GAP }
    }),
  )
}

/** Pushing items only right satisfies all separations, and so does pushing them left. So does the mean of both. */
function separate(items: readonly { x: number }[], separations: readonly Separation[]): void {
  const positions = items.map((item) => ({ item, wanted: item.x, pushedRight: 0 }))
  for (const { left, right, distance } of separations) right.x = Math.max(right.x, left.x + distance)
  for (const each of positions) [each.pushedRight, each.item.x] = [each.item.x, each.wanted]
  for (const { left, right, distance } of separations.toReversed()) left.x = Math.min(left.x, right.x - distance)
  for (const { item, pushedRight } of positions) item.x = (item.x + pushedRight) / 2
}
