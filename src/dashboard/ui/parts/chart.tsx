/**
 * Lines over time, drawn by uPlot. They begin at zero, are named at their end, break where nothing is known, and share
 * one cursor with all charts of the screen; a drag over a time gives it to `onSpan`. Loaded with the first chart.
 */
import { useComputed, useSignal } from '@preact/signals'
import { useEffect, useRef } from 'preact/hooks'
import type uPlot from 'uplot'
import type { Chart as ChartData } from '../../api.ts'
import { isSystemDark, theme, zone } from '../settings.ts'
import { clockTime, dayTime } from './format.ts'

export interface ChartProps {
  readonly title: string
  readonly data: ChartData
  readonly says: (value: number) => string
  /** Behind the value at the end of a line, where that could be taken for a count. */
  readonly unit?: string
  /** Marked at their time, such as when a release was first seen. */
  readonly marks?: readonly { readonly name: string; readonly at: number }[]
  readonly onSpan?: (from: number, until: number) => void
}

type Data = [number[], ...(number | null)[][]]

const LINES_MAX = 6
const HEIGHT = 148
const NAMES_GAP = 15
const DAY_S = 86_400
/** Colours of what has one; others take what is left of the list. */
const OWN = {
  completed: '--completed',
  failed: '--retry_wait',
  'dead letters': '--dlq',
  p50: '--running',
  p95: '--scheduled',
}
const LIST = ['--running', '--scheduled', '--retry_wait', '--completed', '--queued', '--waiting']
const DASHED = new Set(['failed', 'dead letters', 'p95'])

const colourOf = (name: string, index: number): string =>
  Object.hasOwn(OWN, name) ? OWN[name as keyof typeof OWN] : (LIST[index % LIST.length] ?? '--text')

const inTheme = (name: string): string => getComputedStyle(document.documentElement).getPropertyValue(name)

const dataOf = ({ from, everyMs, lines }: ChartData): Data => {
  const shown = lines.slice(0, LINES_MAX)
  const steps = shown[0]?.values.length ?? 0
  return [
    Array.from({ length: steps }, (_, step) => (from + step * everyMs) / 1000),
    ...shown.map(({ values }) => [...values]),
  ]
}

const axisTime = (at: number, stepS: number): string =>
  stepS >= DAY_S ? (dayTime(at * 1000, zone.peek()).split(',')[0] ?? '') : clockTime(at * 1000, zone.peek()).slice(0, 5)

/** Where each name stands: beside the last value of its line, and none over another. */
function placeNames(plot: uPlot, names: readonly (HTMLElement | null)[]): void {
  const scale = devicePixelRatio
  const wanted = plot.series.slice(1).map(({ scale: key = 'y' }, index) => {
    const value = [...(plot.data[index + 1] ?? [])].findLast((each) => each !== null) ?? 0
    return { index, top: plot.valToPos(value, key, true) / scale }
  })
  let free = HEIGHT - 8
  for (const { index, top } of wanted.sort((one, other) => other.top - one.top)) {
    const at = Math.min(top, free)
    free = at - NAMES_GAP
    const name = names[index]
    if (name) name.style.transform = `translateY(${Math.round(at - 9)}px)`
  }
}

function drawMarks(plot: uPlot, marks: ChartProps['marks']): void {
  const { ctx, bbox } = plot
  for (const { name, at } of marks ?? []) {
    const left = Math.round(plot.valToPos(at / 1000, 'x', true))
    if (left < bbox.left || left > bbox.left + bbox.width) continue
    ctx.save()
    ctx.strokeStyle = ctx.fillStyle = inTheme('--second')
    ctx.font = `${11 * devicePixelRatio}px system-ui, sans-serif`
    ctx.textAlign = 'left'
    ctx.setLineDash([2 * devicePixelRatio, 3 * devicePixelRatio])
    ctx.beginPath()
    ctx.moveTo(left, bbox.top)
    ctx.lineTo(left, bbox.top + bbox.height)
    ctx.stroke()
    ctx.fillText(name, left + 4 * devicePixelRatio, bbox.top + 10 * devicePixelRatio)
    ctx.restore()
  }
}

/** Values between two gaps, which no line would show. */
const alone: uPlot.Series.Points.Filter = (plot, index) => {
  const values = plot.data[index] ?? []
  return [...values.keys()].filter(
    (at) => typeof values[at] === 'number' && typeof values[at - 1] !== 'number' && typeof values[at + 1] !== 'number',
  )
}

function optionsOf(names: readonly string[], says: ChartProps['says'], hooks: uPlot.Hooks.Arrays): uPlot.Options {
  const axis = { stroke: () => inTheme('--second'), font: '11px system-ui, sans-serif', ticks: { show: false } }
  const grid = { stroke: () => inTheme('--line'), width: 1 }
  return {
    width: 400,
    height: HEIGHT,
    padding: [10, 18, 0, 0],
    legend: { show: false },
    cursor: { sync: { key: 'page' }, drag: { x: true, y: false, setScale: false }, y: false, points: { size: 6 } },
    scales: { y: { range: (_plot, _min, max) => [0, max > 0 ? max * 1.08 : 1] } },
    axes: [
      {
        ...axis,
        grid: { show: false },
        size: 24,
        values: (_plot, splits, _axis, _space, step) => splits.map((at) => axisTime(at, step)),
      },
      { ...axis, grid, size: 48, space: 36, values: (_plot, splits) => splits.map(says) },
    ],
    series: [
      {},
      ...names.map((name, index) => ({
        label: name,
        stroke: () => inTheme(colourOf(name, index)),
        width: 1.75,
        points: { show: true, size: 4, filter: alone },
        ...(DASHED.has(name) && { dash: [5, 4] }),
      })),
    ],
    hooks,
  }
}

export function Chart({
  Plot,
  title,
  data,
  says,
  unit = '',
  marks,
  onSpan,
}: ChartProps & { readonly Plot: typeof uPlot }) {
  const frame = useRef<HTMLDivElement>(null)
  const names = useRef<(HTMLElement | null)[]>([])
  const plot = useRef<uPlot | null>(null)
  const latest = useRef({ marks, onSpan })
  latest.current = { marks, onSpan }
  const step = useSignal<number | null>(null)
  const lines = data.lines.slice(0, LINES_MAX)
  const key = lines.map(({ name }) => name).join('\n')

  useEffect(() => {
    const target = frame.current
    if (target === null) return
    const hooks: uPlot.Hooks.Arrays = {
      draw: [(drawn) => placeNames(drawn, names.current), (drawn) => drawMarks(drawn, latest.current.marks)],
      setCursor: [({ cursor }) => (step.value = cursor.idx ?? null)],
      setSelect: [
        (drawn) => {
          const { left, width } = drawn.select
          if (width < 8) return
          drawn.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false)
          latest.current.onSpan?.(drawn.posToVal(left, 'x') * 1000, drawn.posToVal(left + width, 'x') * 1000)
        },
      ],
    }
    const drawn = new Plot(optionsOf(key.split('\n'), says, hooks), dataOf(data), target)
    plot.current = drawn
    const sizes = new ResizeObserver(() => drawn.setSize({ width: target.clientWidth, height: HEIGHT }))
    sizes.observe(target)
    return () => {
      sizes.disconnect()
      drawn.destroy()
    }
  }, [key])
  useEffect(() => plot.current?.setData(dataOf(data)), [data])
  useEffect(() => plot.current?.redraw(false, true), [theme.value, isSystemDark.value, zone.value])

  const at = useComputed(() => (step.value === null ? null : data.from + step.value * data.everyMs))
  return (
    <figure class="chart">
      <figcaption>
        <h2>{title}</h2>
        {at.value !== null && <span class="second">{dayTime(at.value, zone.value)}</span>}
      </figcaption>
      <div class="chart-body" aria-hidden="true">
        <div ref={frame} />
        <ul>
          {lines.map(({ name, values }, index) => {
            const value = step.value === null ? values.findLast((each) => each !== null) : values[step.value]
            return (
              <li
                key={name}
                ref={(own) => {
                  names.current[index] = own
                }}
                style={{ color: `var(${colourOf(name, index)})` }}
              >
                <span class="line-name">{name}</span>{' '}
                <b>{value === null || value === undefined ? '–' : says(value) + unit}</b>
              </li>
            )
          })}
        </ul>
      </div>
      <ChartTable title={title} data={{ ...data, lines }} says={says} />
    </figure>
  )
}

const ROWS = 12

/** The same for those who do not see it, in a dozen steps. */
function ChartTable({ title, data, says }: Pick<ChartProps, 'title' | 'data' | 'says'>) {
  const steps = data.lines[0]?.values.length ?? 0
  const every = Math.max(1, Math.ceil(steps / ROWS))
  const rows = Array.from({ length: Math.ceil(steps / every) }, (_, row) => steps - 1 - row * every)
  return (
    <div class="for-ears">
      <table aria-label={title}>
        <thead>
          <tr>
            <th>time</th>
            {data.lines.map(({ name }) => (
              <th key={name}>{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((step) => (
            <tr key={step}>
              <td>{dayTime(data.from + step * data.everyMs, zone.value)}</td>
              {data.lines.map(({ name, values }) => {
                const value = values[step]
                return <td key={name}>{value === null || value === undefined ? 'not known' : says(value)}</td>
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
