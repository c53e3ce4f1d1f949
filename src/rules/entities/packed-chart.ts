/** Compresses a machine's chart, because every heartbeat of its workers repeats it. */
import { deflateSync, inflateSync } from 'node:zlib'
import type { MachineChart } from './machine-chart.ts'

/** The limit for all compressed charts of one worker. */
export const PACKED_CHARTS_BYTES_MAX = 65_536
const JSON_BYTES_MAX = 16 * 2 ** 20

export const packChart = (chart: MachineChart): string => deflateSync(JSON.stringify(chart)).toString('base64')

/** Returns null for an unreadable chart, such as one from a newer version of Holdfast. */
export function unpackChart(packed: string): MachineChart | null {
  try {
    const chart = JSON.parse(inflateSync(Buffer.from(packed, 'base64'), { maxOutputLength: JSON_BYTES_MAX }).toString())
    return Array.isArray(chart[0].root.states) ? chart : null
  } catch {
    return null
  }
}
