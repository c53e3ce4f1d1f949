/**
 * The SDK shows a tool its context, calls `toModelOutput` and gives the model an unmasked error only for a call that it
 * runs itself. A follow-up that needs one of these therefore lets the SDK call the tool again, for its stored outcome.
 */
import { isDeepStrictEqual } from 'node:util'
import type { AgentRun, ChatRun } from '../agent-run.ts'
import type { Part, UiMessage } from '../sdk.ts'
import type { ToolOutcome } from '../tool-errors.ts'
import type { CallPrompt } from './call-prompt.ts'
import { toolNameOf } from './close-answer.ts'
import type { Continuation, FollowUp } from './state.ts'
import { needsCallToRestore, type StoredContexts } from './tool-contexts.ts'

/** A call in the prompt that an earlier job has finished. */
export interface RepeatedCall {
  readonly call: Part
  readonly outcome: ToolOutcome
}

interface FollowUpStart extends Partial<Continuation>, Pick<ChatRun, 'decidedCall' | 'skipsModel'> {
  readonly messages: readonly UiMessage[]
  readonly repeated?: RepeatedCall
}

/** Returns undefined if the history is enough, because a repeated call also repeats the SDK's callbacks. */
export function outcomeToRepeat({ chat, tools }: AgentRun, call: Part, contexts: StoredContexts): FollowUp['outcome'] {
  if (chat?.outcome === undefined) return undefined
  const { output, error } = chat.outcome
  if (error !== undefined) return { error }
  if (!needsCallToRestore(contexts) && !Object(tools.get(toolNameOf(call))).toModelOutput) return undefined
  return isDeepStrictEqual(output, call.output) ? {} : { output }
}

export function startOfFollowUp(
  { earlier, continued, position }: CallPrompt,
  { toolCallId, contexts, outcome }: FollowUp,
): FollowUpStart {
  const { output, errorText: _, ...fields } = continued.parts[position] as Part
  if (outcome === undefined || !Object(fields.approval).approved) return { messages: [...earlier, continued], contexts }
  const call = { ...fields, state: 'approval-responded' }
  return {
    messages: [...earlier, { ...continued, parts: continued.parts.with(position, call) }],
    contexts,
    deadlines: [[toolCallId, 0]],
    decidedCall: toolCallId,
    repeated: { call, outcome: { output, ...outcome } },
    // The model must not hear of a denial from an SDK that refuses the call this time. The tool lifts this.
    skipsModel: true,
  }
}
