/** Loads the chart library on first use, and reserves the chart's space until it arrives. */
import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type uPlot from 'uplot'
import { navigate } from '../routes.ts'
import { Chart, type ChartProps } from './chart.tsx'

const plotClass = signal<typeof uPlot | null>(null)

/** Opens the list of jobs that were enqueued in the dragged time range. */
const showJobs = (from: number, until: number): void =>
  navigate(`/jobs?since=${Math.floor(from)}&until=${Math.ceil(until)}`)

export function LazyChart(props: Omit<ChartProps, 'onSpan'>) {
  useEffect(() => {
    void import('uplot').then((module) => {
      plotClass.value = module.default
    })
  }, [])
  const Plot = plotClass.value
  if (props.data.lines.every(({ values }) => values.every((value) => value === null)))
    return (
      <figure class="chart is-unknown">
        <figcaption>
          <h2>{props.title}</h2>
        </figcaption>
        <p class="muted">No data for this period.</p>
      </figure>
    )
  return Plot !== null ? <Chart {...props} Plot={Plot} onSpan={showJobs} /> : <div class="chart is-empty" />
}
