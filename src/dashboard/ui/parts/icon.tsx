/** Inline SVG icons that inherit the text colour. The icons for job states are in `state.tsx`. */

const PATHS = {
  overview: 'M2.5 9.5 8 3l5.5 6.5M4.5 8v5.5h7V8',
  queues: 'M2 4.5h12M2 8h8M2 11.5h10',
  jobs: 'M3 3h10v4H3zM3 9.5h10v3.5H3z',
  types: 'M2.5 2.5h5l6 6-5 5-6-6zM5.5 5.500h.01',
  dead: 'M5.5 2h5L14 5.5v5L10.5 14h-5L2 10.5v-5zM6 6l4 4m0-4-4 4',
  schedules: 'M8 2a6 6 0 1 1 0 12A6 6 0 0 1 8 2M8 4.800V8l2.3 1.5',
  entities: 'M8 2l5.5 3v6L8 14l-5.5-3V5zM2.5 5 8 8l5.5-3M8 8v6',
  topics: 'M3 3v10M8 3v10M13 3v10M3 6h0M1.5 6h3M6.5 10h3M11.5 5h3',
  streams: 'M2 5c2-2 4-2 6 0s4 2 6 0M2 10.500c2-2 4-2 6 0s4 2 6 0',
  workers: 'M3 3h10v7H3zM6 13h4M8 10v3',
  more: 'M3 8h.01M8 8h.01M13 8h.01',
  search: 'M7 2.500a4.5 4.5 0 1 1 0 9 4.5 4.5 0 0 1 0-9M10.3 10.3 14 14',
  sun: 'M8 5a3 3 0 1 1 0 6 3 3 0 0 1 0-6M8 1v1.500M8 13.500V15M1 8h1.500M13.5 8H15M3 3l1 1M12 12l1 1M13 3l-1 1M4 12l-1 1',
  moon: 'M13.5 9.500A6 6 0 1 1 6.5 2.500a5 5 0 0 0 7 7',
  system: 'M8 2a6 6 0 1 1 0 12A6 6 0 0 1 8 2M8 2v12M10 3v10M12 4.500v7',
  close: 'M4 4l8 8m0-8-8 8',
  copy: 'M5.5 5.500h8v8h-8zM3 10.500h-.500v-8h8V3',
  right: 'm6 3 5 5-5 5',
  pause: 'M5.5 3v10M10.5 3v10',
  play: 'M5 3l8 5-8 5z',
  check: 'm3 8.5 3.5 3.500L13 4.5',
  warn: 'M8 2 14.5 13.500h-13zM8 6.500v3.500M8 11.900v.01',
} as const

export type IconName = keyof typeof PATHS

export function Icon({ name, size = 16 }: { name: IconName; size?: number }) {
  return (
    <svg class="icon" width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  )
}
