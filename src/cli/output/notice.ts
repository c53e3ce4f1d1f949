/** Warns a user at a terminal before a command does something that cannot be undone. */
import { setTimeout as pause } from 'node:timers/promises'

/** The time to read the notice and press Ctrl-C. A prompt would block the scripts that run on a terminal. */
const NOTICE_SECONDS = 8

export async function warnAndWait(warn: (text: string) => void, risk: string, advice: string): Promise<void> {
  warn(risk)
  warn(`starting in ${NOTICE_SECONDS} s; ${advice}`)
  await pause(NOTICE_SECONDS * 1_000)
}
