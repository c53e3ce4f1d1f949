/**
 * The lifecycle diagram with this job's path highlighted. Screen readers and phones get a list of transitions instead.
 */
import type { Move } from '../../job-api.ts'
import { STATE_LABELS, StateIcon } from '../parts/state.tsx'
import { linesFor, PICTURE, PLACES, type Place, visitedStates } from './lifecycle-lines.ts'

const labelOf = (place: Place | null): string => (place === null || place === 'new' ? 'new' : STATE_LABELS[place])

export function Lifecycle({ way, state }: { way: readonly Move[]; state: Place }) {
  return (
    <section class="lifecycle" aria-label="State history">
      <Picture way={way} state={state} />
      <ol>
        {way.map(({ from, to, times }) => (
          <li key={`${from} ${to}`}>
            {labelOf(from)} → {labelOf(to)}
            {times > 1 && `, ${times} times`}
          </li>
        ))}
      </ol>
    </section>
  )
}

function Picture({ way, state }: { way: readonly Move[]; state: Place }) {
  const visited = visitedStates(way)
  return (
    <svg viewBox={`0 0 ${PICTURE.width} ${PICTURE.height}`} aria-hidden="true">
      <defs>
        {['rest', 'own'].map((kind) => (
          <marker key={kind} id={`way-${kind}`} class={`is-${kind}`} viewBox="0 0 8 8" refX="7" refY="4" orient="auto">
            <path class="tip" d="M0 0 8 4 0 8z" />
          </marker>
        ))}
      </defs>
      {linesFor(way).map(({ from, to, path, at, times }) => (
        <g key={`${from} ${to}`} class={times > 0 ? 'line is-own' : 'line is-rest'}>
          <path class="move" d={path} marker-end={`url(#way-${times > 0 ? 'own' : 'rest'})`} />
          {times > 1 && (
            <text class="times" x={at.x} y={at.y}>
              {times}×
            </text>
          )}
        </g>
      ))}
      {(Object.keys(PLACES) as Place[]).map((place) => (
        <Box key={place} place={place} isVisited={visited.has(place)} isCurrent={place === state} />
      ))}
    </svg>
  )
}

function Box({ place, isVisited, isCurrent }: { place: Place; isVisited: boolean; isCurrent: boolean }) {
  const { x, y } = PLACES[place]
  if (place === 'new')
    return (
      <text class="start" x={x} y={y + 4}>
        new
      </text>
    )
  const { boxWidth, boxHeight } = PICTURE
  const classes = ['box', `is-${place}`, isVisited && 'is-visited', isCurrent && 'is-here'].filter(Boolean).join(' ')
  return (
    <g class={classes} transform={`translate(${x - boxWidth / 2} ${y - boxHeight / 2})`}>
      <rect width={boxWidth} height={boxHeight} rx="6" />
      <g transform="translate(9 8)">
        <StateIcon state={place} size={14} />
      </g>
      <text x="29" y="19">
        {place === 'waiting' ? 'waiting' : STATE_LABELS[place]}
      </text>
    </g>
  )
}
