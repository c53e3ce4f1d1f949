/** A few bars in a row of a table: how much there was in each step, the newest last. */
import { rate } from './format.ts'

const BAR = 5
const HEIGHT = 20

export function Spark({ values, says }: { values: readonly (number | null)[]; says: string }) {
  const most = Math.max(...values.map((value) => value ?? 0))
  if (values.every((value) => value === null)) return <span class="second">–</span>
  return (
    <svg
      class="spark"
      role="img"
      aria-label={`${says}: at most ${rate(most)}, now ${rate(values.at(-1) ?? 0)}`}
      width={values.length * BAR}
      height={HEIGHT}
    >
      {values.map((value, index) => {
        if (value === null) return null
        const height = most === 0 ? 1 : Math.max(1, (value / most) * HEIGHT)
        return <rect key={index} x={index * BAR} y={HEIGHT - height} width={BAR - 1} height={height} />
      })}
    </svg>
  )
}
