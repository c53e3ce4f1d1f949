/**
 * Decides which server is the primary when Sentinels disagree. Every failover raises the `config-epoch`, so the answer
 * with the highest epoch is the newest. Epochs are comparable only within one deployment.
 */
import { addressOf, type Endpoint } from '../location.ts'

/** The epoch in the answer of a Sentinel that does not report one, for example because its ACL forbids that. */
export const NO_EPOCH = -1

/** The primary according to one Sentinel. */
export interface Answer extends Endpoint {
  readonly epoch: number
  /** `up` if the Sentinel has seen this server act as a primary, and `down` if it cannot reach the server. */
  readonly health: 'up' | 'down' | 'unknown'
  readonly sentinelId?: string | undefined
  /** The addresses of the servers that the Sentinel monitors with this primary. Read only with a higher epoch. */
  readonly servers?: readonly string[]
}

/** The last answer of each Sentinel that the client asks, or null if it did not answer. */
export type Answers = readonly (Answer | null)[]

/** The state of the client's connection to the current primary. `failed` means that the last attempt to open it failed. */
export type ConnectionState = 'open' | 'lost' | 'failed'

export const isSameAddress = (one: Endpoint, other: Endpoint): boolean => addressOf(one) === addressOf(other)

/** True if more than half of those Sentinels name this server. */
export const hasMajority = (server: Endpoint, answers: Answers): boolean =>
  answers.filter((answer) => answer !== null && isSameAddress(answer, server)).length * 2 > answers.length

/** Returns the primary to use from now on. It is null only if `current` is null and no Sentinel has answered. */
export function choosePrimary(current: Answer | null, answers: Answers, state: ConnectionState): Answer | null {
  const received = credibleAnswers(current, answers, state)
  const epoch = Math.max(...received.map((answer) => answer.epoch))
  const newest = received.filter((answer) => answer.epoch === epoch)
  const [first] = newest
  if (first === undefined) return current
  // Without epochs, only a majority can tell a failover from a Sentinel that is behind.
  const agreed = epoch === NO_EPOCH ? newest.find((answer) => hasMajority(answer, answers)) : undefined
  if (agreed !== undefined) return agreed
  if (current === null || epoch > current.epoch) return first
  if (isRepointed(current, first, answers)) return first
  const same = newest.find((answer) => isSameAddress(answer, current))
  if (epoch < current.epoch) {
    // Sentinels that restart without their configuration file count from 0 again. A minority is only behind.
    // @guard sentinel-ignores-older-epoch
    if (received.length * 2 <= answers.length) return current
    return same ?? (state === 'failed' ? first : current)
  }
  // At one epoch, Sentinels can know one server by different addresses, and the client may not reach them all.
  if (state === 'failed') return nextAddress(newest, current) ?? current
  return state === 'lost' && epoch !== NO_EPOCH ? (same ?? first) : current
}

/**
 * Leaves out the Sentinels of another deployment, which can have a listed address and the same name for its primary.
 * A Sentinel that has seen a failover still lists the old primary, as a replica. That list can be reset or unreadable,
 * so every answer counts if the primary cannot be reached and the other answers are no majority.
 */
function credibleAnswers(current: Answer | null, answers: Answers, state: ConnectionState): readonly Answer[] {
  const received = answers.filter((answer) => answer !== null).filter((answer) => !isLeftOver(answer, answers))
  const own = current ?? received.find((answer) => hasMajority(answer, answers)) ?? received[0]
  if (own === undefined) return received
  const knowsOwn = (answer: Answer): boolean => isSameAddress(answer, own) || !!answer.servers?.includes(addressOf(own))
  const related = received.filter(
    (answer) => answer.epoch <= own.epoch || knowsOwn(answer) || isRepointed(own, answer, answers),
  )
  return state === 'failed' && related.length * 2 <= answers.length ? received : related
}

/**
 * True if an operator has pointed all Sentinels at a working primary, which does not raise the epoch. A single address
 * may be a load balancer, so there the Sentinel that named `current` must have changed its own answer.
 */
function isRepointed(current: Answer, next: Answer, answers: Answers): boolean {
  if (!answers.every((answer) => answer?.health === 'up' && isSameAddress(answer, next))) return false
  return answers.length > 1 || (next.sentinelId !== undefined && next.sentinelId === current.sentinelId)
}

/** A Sentinel that missed a rebuild of the others can keep a higher epoch, for a server that no longer exists. */
const isLeftOver = (answer: Answer, answers: Answers): boolean =>
  answer.health === 'down' &&
  answers.some((other) => other?.health === 'up' && hasMajority(other, answers) && !isSameAddress(other, answer))

/** Returns the answer whose address follows that of `current`, so that repeated failures try every address. */
function nextAddress(answers: readonly Answer[], current: Answer): Answer | undefined {
  const addresses = [...new Set(answers.map(addressOf))]
  const next = addresses[(addresses.indexOf(addressOf(current)) + 1) % addresses.length]
  return answers.find((answer) => addressOf(answer) === next)
}
