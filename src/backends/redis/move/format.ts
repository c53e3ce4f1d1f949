/** The fixed-width fields of `lua/key-map/records.ts`, which outside a move only scripts write. */
import { createHash } from 'node:crypto'
import { Sequence, Time } from '../../../lua/key-map/records.ts'

export const timeText = (time: number): string =>
  time < 0 ? `-${String(-time).padStart(Time.DIGITS - 1, '0')}` : String(time).padStart(Time.DIGITS, '0')

export const sequenceText = (number: number): string => String(number).padStart(Sequence.DIGITS, '0')

export const sha1 = (text: string): string => createHash('sha1').update(text).digest('hex')
