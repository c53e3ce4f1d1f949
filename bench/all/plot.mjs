// Draws the two SVG plots, with one panel per store comparing Holdfast with its peer. They have their own background,
// so they are readable on light and dark pages.
import { PERCENTILES, summary } from '../summary.mjs'
import { figure, nameOf } from './figure.mjs'

const STORES = ['redis', 'postgres', 'sqlite', 'memory']
const SLOTS = [1, 10, 100]
const PANEL = { width: 420, height: 200 }
const HEAD = 44
/** Where the data of a panel is drawn. */
const AREA = { left: 84, right: 380, top: 40, bottom: 164 }

const colours = (paper, ink, grid, ours, peer) =>
  `.paper{fill:${paper}}text{fill:${ink}}line{stroke:${grid}}.ours{color:${ours}}.peer{color:${peer}}`
const STYLE = `text{font-family:system-ui,sans-serif;font-size:13px}.title{font-size:15px;font-weight:600}.end{text-anchor:end}.middle{text-anchor:middle}
rect{fill:currentColor}polyline{fill:none;stroke:currentColor;stroke-width:2.5}polyline.peer{stroke-dasharray:6 3}
${colours('#fff', '#1f2328', '#d8dee4', '#0969da', '#c9690e')}
@media (prefers-color-scheme:dark){${colours('#0d1117', '#e6edf3', '#30363d', '#58a6ff', '#e3a04b')}}`

const text = (x, y, words, kind = 'start') => `<text x="${x}" y="${y}" class="${kind}">${words}</text>`
const bar = (x, y, width, side) => `<rect x="${x}" y="${y}" width="${width}" height="14" class="${side}"/>`
const line = (x1, y1, x2, y2) => `<line x1="${x1}" y1="${y1}" x2="${x2}" y2="${y2}"/>`
const sidesOf = (report) => ['ours', 'peer'].filter((side) => report?.[side] !== undefined)

function legend(report) {
  return sidesOf(report).flatMap((side, index) => {
    const x = 150 + index * 95
    return [bar(x, 8, 14, side), text(x + 20, 20, nameOf(report[side].name ?? 'holdfast'))]
  })
}

function plot(title, panelOf) {
  const [width, height] = [2 * PANEL.width, HEAD + 2 * PANEL.height]
  const panels = STORES.flatMap((store, index) => [
    `<g transform="translate(${(index % 2) * PANEL.width} ${HEAD + Math.floor(index / 2) * PANEL.height})">`,
    text(16, 20, nameOf(store), 'title'),
    ...panelOf(store),
    '</g>',
  ])
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img">`,
    `<title>${title}</title>`,
    `<style>${STYLE}</style>`,
    `<rect width="${width}" height="${height}" rx="6" class="paper"/>`,
    text(16, 26, title, 'title'),
    ...panels,
    '</svg>\n',
  ].join('\n')
}

export function ratePlot(reportOf) {
  return plot('Jobs per second by worker slots (each store has its own scale)', (store) => {
    const reports = SLOTS.map((slots) => reportOf(`${store}/process/${slots}`))
    const most = Math.max(...reports.flatMap((report) => sidesOf(report).map((side) => report[side].median)))
    const groups = reports.flatMap((report, index) => {
      const middle = AREA.top + 18 + index * 46
      const bars = sidesOf(report).flatMap((side, place, sides) => {
        const width = Math.ceil((report[side].median / most) * (AREA.right - AREA.left - 24))
        const y = middle - sides.length * 8 + place * 16
        return [bar(AREA.left, y, width, side), text(AREA.left + width + 6, y + 12, figure(report[side].median))]
      })
      return [text(AREA.left - 8, middle + 4, `${SLOTS[index]} slot${index === 0 ? '' : 's'}`, 'end'), ...bars]
    })
    return [...legend(reports.find(Boolean)), ...groups]
  })
}

/** The median of each percentile across runs. */
const curveOf = ({ details }) =>
  PERCENTILES.map((_, index) => summary(details.map(({ percentiles }) => percentiles[index])).median)

/** Returns round axis ticks from 0 to the first one at or above `most`. */
function ticksTo(most) {
  const decade = 10 ** Math.floor(Math.log10(most / 5))
  const step = [1, 2, 5, 10].map((times) => times * decade).find((each) => each * 5 >= most)
  return Array.from({ length: Math.ceil(most / step) + 1 }, (_, index) => index * step)
}

export function latencyPlot(reportOf) {
  return plot('Share of jobs started by an idle worker, by time since enqueue (up to p99)', (store) => {
    const report = reportOf(`${store}/latency`)
    if (report === undefined) return []
    const curves = sidesOf(report).map((side) => ({ side, times: curveOf(report[side]) }))
    const ticks = ticksTo(Math.max(...curves.flatMap(({ times }) => times)))
    const x = (ms) => (AREA.left + (ms / ticks.at(-1)) * (AREA.right - AREA.left)).toFixed(1)
    const y = (percent) => Math.round(AREA.bottom - (percent / 100) * (AREA.bottom - AREA.top))
    const pointsOf = (times) => times.map((ms, index) => `${x(ms)},${y(PERCENTILES[index])}`).join(' ')
    return [
      ...legend(report),
      ...[0, 50, 100].flatMap((percent) => [
        line(AREA.left, y(percent), AREA.right, y(percent)),
        text(AREA.left - 8, y(percent) + 4, `${percent} %`, 'end'),
      ]),
      ...ticks.flatMap((ms) => [
        line(x(ms), AREA.top, x(ms), AREA.bottom),
        text(x(ms), AREA.bottom + 18, `${figure(ms)}${ms === ticks.at(-1) ? ' ms' : ''}`, 'middle'),
      ]),
      ...curves.map(({ side, times }) => `<polyline points="${pointsOf(times)}" class="${side}"/>`),
    ]
  })
}
