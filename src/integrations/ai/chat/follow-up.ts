/** A follow-up is a turn that no page has asked for. In it, the model continues after the result of a server approval. */
import { promptForResult } from './call-prompt.ts'
import { applyWrite, withTurn } from './history.ts'
import { isAwaited } from './protocol.ts'
import { type ChatState, type FollowUp, lastAnswerOf, versionOf, type Write } from './state.ts'

/** A follow-up would close the calls that the page has yet to answer. */
export function waitsForPage(state: ChatState): boolean {
  const answer = lastAnswerOf(state)
  if (answer === undefined || state.open !== null) return false
  return answer.parts.some(
    (part) =>
      part.state === 'approval-requested' ||
      (part.state === 'input-available' && !part.providerExecuted && !isAwaited(state.approvals, answer, part)),
  )
}

/** Opens the turn of the first follow-up, or adds them all to the turn that is open. Their jobs must be enqueued. */
export function withFollowUps(state: ChatState, added: readonly FollowUp[], at: number): ChatState {
  const { open, messages } = state
  if (open !== null) return { ...state, open: { ...open, followUps: [...(open.followUps ?? []), ...added] } }
  const followUps = added.filter((followUp) => promptForResult(state, followUp) !== undefined)
  const [first] = followUps
  if (first === undefined || waitsForPage(state)) return state
  // A page adds a stream to its last answer, so a new message has to exist before its stream starts.
  const empty = { id: first.turn, role: 'assistant', parts: [{ type: 'step-start' }] }
  return {
    ...state,
    messages: promptForResult(state, first)?.isLatest ? messages : [...messages, empty],
    open: { turn: first.turn, at, followUps },
    deadlines: [],
  }
}

/** Applies the message of a `write` job, which can be a backup of a decision. */
export function applyWriteJob(earlier: ChatState, write: Write): ChatState {
  const { opens, backupOf, followsUp, append: [rest] = [] } = write
  const last = lastAnswerOf(earlier)
  // The later calls of a failed answer stay deferred until a stop stores them. A question that was already waiting
  // sends no stop.
  if (last && rest && backupOf !== undefined && backupOf === earlier.open?.turn && followsUp === undefined) {
    const backup = { turn: write.turn, backupOf, append: [{ ...last, parts: [...last.parts, ...rest.parts] }] }
    return { ...earlier, deferred: [...(earlier.deferred ?? []), backup] }
  }
  const state = applyWrite(earlier, write)
  if (state === earlier || opens === undefined) return state
  if (opens.from !== undefined && opens.from !== versionOf(earlier)) return state
  const opened = withFollowUps(state, [opens.followUp], opens.at)
  // Once the turn has ended, this entry keeps its later backups from adding a second copy of the answer.
  return opened.open?.turn === opens.followUp.turn ? withTurn(opened, opened.open.turn) : opened
}

/** Returns the follow-up that the job of this decision was answering. */
export const followUpOf = ({ open }: ChatState, id: string | undefined): FollowUp | undefined =>
  open?.followUps?.find(({ approval }) => approval !== undefined && approval.id === id)

/** Returns the follow-ups that wait for the end of the open turn. */
export const waitingFollowUps = ({ open }: ChatState): readonly FollowUp[] =>
  open?.followUps?.filter(({ turn }) => turn !== open.turn) ?? []
