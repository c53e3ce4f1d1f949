/** Keeps the commands that the operations tests run equal to the commands in the docs. */
import { readFileSync } from 'node:fs'

const singleSpaced = (text: string): string => text.replace(/\s+/g, ' ')

/** Returns a function that returns its command, or throws if the page in docs/operations does not show that command. */
export function documentedIn(page: string): (command: string) => string {
  const text = singleSpaced(readFileSync(new URL(`../../../../docs/operations/${page}`, import.meta.url), 'utf8'))
  return (command) => {
    if (!text.includes(singleSpaced(command))) throw new Error(`docs/operations/${page} does not show: ${command}`)
    return command
  }
}
