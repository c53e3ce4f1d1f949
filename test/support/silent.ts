/** A silent logger for tests that cause failures on purpose. */
import { pino } from 'pino'

export const silent = pino({ level: 'silent' })
