/** Joins the values of a job's live output into one text for each attempt, and drops the oldest text beyond a limit. */
import type { JobOutput } from '../../job-api.ts'

export const TRANSCRIPT_CHARS_MAX = 100_000
const ATTEMPTS_MAX = 100

export interface Transcript {
  readonly attempts: readonly { readonly attempt: number; readonly text: string }[]
  readonly values: number
  /** True if earlier text was dropped. */
  readonly isCut: boolean
}

export const EMPTY_TRANSCRIPT: Transcript = { attempts: [], values: 0, isCut: false }

/** Strings are concatenated. Any other value gets its own line of JSON. */
export function appendValues(transcript: Transcript, entries: JobOutput['entries']): Transcript {
  const attempts = transcript.attempts.map((part) => ({ ...part }))
  for (const { attempt, value, isTooLong } of entries) {
    let part = attempts.at(-1)
    if (part?.attempt !== attempt) {
      part = { attempt, text: '' }
      attempts.push(part)
    }
    if (typeof value === 'string') part.text += value
    else {
      const lineBreak = part.text === '' || part.text.endsWith('\n') ? '' : '\n'
      part.text += `${lineBreak}${isTooLong ? '(a value that is too large to display)' : JSON.stringify(value)}\n`
    }
  }
  let excess = attempts.reduce((sum, { text }) => sum + text.length, -TRANSCRIPT_CHARS_MAX)
  const isCut = transcript.isCut || excess > 0 || attempts.length > ATTEMPTS_MAX
  const retained = attempts.flatMap(({ attempt, text }) => {
    const dropped = Math.max(0, excess)
    excess -= text.length
    return dropped > 0 && dropped >= text.length ? [] : [{ attempt, text: text.slice(dropped) }]
  })
  return { attempts: retained.slice(-ATTEMPTS_MAX), values: transcript.values + entries.length, isCut }
}
