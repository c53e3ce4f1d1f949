/** Who types: kept with what is done, such as the pause of a queue. */
import { userInfo } from 'node:os'

/** undefined: the machine has no name for them, as in containers. */
export function userName(): string | undefined {
  try {
    return userInfo().username || undefined
  } catch {
    return undefined
  }
}
