/** A sparkline for table rows: one bar per interval, oldest first. */
import { rate } from './format.ts'

const BAR_WIDTH = 5
const HEIGHT = 20

export function Spark({ values, label }: { values: readonly (number | null)[]; label: string }) {
  const peak = Math.max(...values.map((value) => value ?? 0))
  if (values.every((value) => value === null)) return <span class="muted">–</span>
  return (
    <svg
      class="spark"
      role="img"
      aria-label={`${label}: peak ${rate(peak)}, now ${rate(values.at(-1) ?? 0)}`}
      width={values.length * BAR_WIDTH}
      height={HEIGHT}
    >
      {values.map((value, index) => {
        if (value === null) return null
        const height = peak === 0 ? 1 : Math.max(1, (value / peak) * HEIGHT)
        return <rect key={index} x={index * BAR_WIDTH} y={HEIGHT - height} width={BAR_WIDTH - 1} height={height} />
      })}
    </svg>
  )
}
