/** The lifecycle of jobs with the way of this one on it; for screen readers and telephones a list of its moves. */
import type { Move } from '../../job-api.ts'
import { STATE_WORDS, StateSign } from '../parts/state.tsx'
import { linesFor, PICTURE, PLACES, type Place, placesOn } from './lifecycle-lines.ts'

const wordOf = (place: Place | null): string => (place === null || place === 'new' ? 'new' : STATE_WORDS[place])

export function Way({ way, state }: { way: readonly Move[]; state: Place }) {
  return (
    <section class="way" aria-label="Its way through the states">
      <Picture way={way} state={state} />
      <ol>
        {way.map(({ from, to, times }) => (
          <li key={`${from} ${to}`}>
            {wordOf(from)} → {wordOf(to)}
            {times > 1 && `, ${times} times`}
          </li>
        ))}
      </ol>
    </section>
  )
}

function Picture({ way, state }: { way: readonly Move[]; state: Place }) {
  const visited = placesOn(way)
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
        <Box key={place} place={place} isVisited={visited.has(place)} isHere={place === state} />
      ))}
    </svg>
  )
}

function Box({ place, isVisited, isHere }: { place: Place; isVisited: boolean; isHere: boolean }) {
  const { x, y } = PLACES[place]
  if (place === 'new')
    return (
      <text class="start" x={x} y={y + 4}>
        new
      </text>
    )
  const { boxWidth, boxHeight } = PICTURE
  const looks = ['box', `is-${place}`, isVisited && 'is-visited', isHere && 'is-here'].filter(Boolean).join(' ')
  return (
    <g class={looks} transform={`translate(${x - boxWidth / 2} ${y - boxHeight / 2})`}>
      <rect width={boxWidth} height={boxHeight} rx="6" />
      <g transform="translate(9 8)">
        <StateSign state={place} size={14} />
      </g>
      <text x="29" y="19">
        {place === 'waiting' ? 'waits' : STATE_WORDS[place]}
      </text>
    </g>
  )
}
