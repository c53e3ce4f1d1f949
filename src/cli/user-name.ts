/** The name of the user who runs the command. It is recorded with actions such as pausing a queue. */
import { userInfo } from 'node:os'

/** Returns undefined if the user has no name, which is common in containers. */
export function userName(): string | undefined {
  try {
    return userInfo().username || undefined
  } catch {
    return undefined
  }
}
