/** A follow-up is a turn that no page has asked for. In it, the model continues after the result of a server approval. */
import { promptForResult } from './call-prompt.ts'
import { isAwaited } from './protocol.ts'
import { type ChatState, type FollowUp, lastAnswerOf } from './state.ts'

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

/** Returns the follow-ups that wait for the end of the open turn. */
export const waitingFollowUps = ({ open }: ChatState): readonly FollowUp[] =>
  open?.followUps?.filter(({ turn }) => turn !== open.turn) ?? []
