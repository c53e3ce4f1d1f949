/** Both ends of a tool approval: the job emits a request and waits for a signal, which `answerApproval` sends. */

import { setImmediate } from 'node:timers/promises'
import type { Holdfast } from '../../client/client.ts'
import { approvalSignal } from '../../core/approvals.ts'
import { invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { parseShortText, show } from '../../core/options/config.ts'
import type { StepInfo } from '../../definitions/step.ts'
import type { AgentRun } from './agent-run.ts'
import type { ApprovalStatus } from './approval-policy.ts'
import type { ExecuteOptions } from './sdk.ts'
import { errorChunk } from './ui-chunks.ts'

const ID_BYTES_MAX = 100
const REASON_BYTES_MAX = 10_000
const TIMED_OUT = { approved: false, reason: 'The approval timed out.' }

/** A decision about a tool call. */
export interface ApprovalAnswer {
  /** The `id` of a chat's server approval, or the `approvalId` of a `tool-approval-request` in the job's live output. */
  readonly id: string
  /** True to run the tool. */
  readonly approved: boolean
  /** The model receives the reason for a denial. At most 10,000 bytes. */
  readonly reason?: string | undefined
}

export type Decision = Omit<ApprovalAnswer, 'id'>

/** Reads the value of a signal, which is undefined after a timeout. */
export function toDecision(signal: unknown): Decision {
  const { approved, reason } = Object(signal ?? TIMED_OUT)
  return { approved: approved === true, ...(typeof reason === 'string' && { reason }) }
}

/** The id carries this mark, because the SDK rejects a chunk with an unknown field. */
const SERVER_PREFIX = 'server.'

export const isServerApproval = (id: unknown): boolean => String(id).startsWith(SERVER_PREFIX)

export const denialText = (reason: unknown): string => `The tool call was denied.${reason ? ` ${reason}` : ''}`

/** Approves or denies a tool call without `useChat`. Only the first answer counts. Returns the result of `hf.signal`. */
export async function answerApproval(
  hf: Holdfast,
  jobId: JobId,
  answer: ApprovalAnswer,
): Promise<'delivered' | 'stored' | 'already_terminal'> {
  const { id, approved, reason } = Object(answer)
  const name = approvalSignal(parseShortText(id, 'id', ID_BYTES_MAX))
  if (typeof approved !== 'boolean') throw invalidArgument('approved', `expected true or false; got ${show(approved)}`)
  if (typeof (reason ?? '') !== 'string' || Buffer.byteLength(reason ?? '') > REASON_BYTES_MAX)
    throw invalidArgument('reason', `expected a string of at most ${REASON_BYTES_MAX} bytes; got ${show(reason)}`)
  return await hf.signal(jobId, name, reason ? { approved, reason } : { approved }, { key: name })
}

export interface ApprovalRequest {
  readonly step: string
  readonly options: ExecuteOptions
  readonly timeoutMs: number
  readonly approver: 'user' | 'server'
  readonly decide: () => Promise<ApprovalStatus>
  /** Describes a call that is not in the live output, so that the user can see what to approve. */
  readonly hiddenCall: object | undefined
}

/** Returns null if no approval is needed. `denial` is the text for the model, or null if the call is approved. */
export async function awaitApproval(
  run: AgentRun,
  request: ApprovalRequest,
): Promise<{ readonly denial: string | null } | null> {
  const { step, options, timeoutMs, approver, decide, hiddenCall } = request
  const { toolCallId } = options
  // Some providers reuse the ids of tool calls. The step's key keeps an answer from matching the call of another job.
  const ask = async ({ key }: StepInfo): Promise<string | { readonly denial: string } | null> => {
    const { type, reason } = await decide()
    if (type === 'denied') {
      const denial = denialText(reason)
      if (hiddenCall === undefined) await run.ctx.emit(errorChunk(toolCallId, denial))
      return { denial }
    }
    if (type !== 'user-approval') return null
    const id = approver === 'server' ? SERVER_PREFIX + key : key
    await emitRequest(run, {
      approvalId: id,
      toolCallId,
      ...(reason && { reason }),
      ...(hiddenCall && { hiddenCall }),
    })
    return id
  }
  const approvalId = await run.call(step, (ctx) => ctx.step(`${step}:request`, ask))
  if (typeof approvalId !== 'string') return approvalId
  const wait = { signal: approvalSignal(approvalId), timeout: timeoutMs }
  const answer = toDecision(await run.call(step, (ctx) => ctx.waitFor(`${step}:approval`, wait)))
  // Only version 6 passes this option. Its chat client does not know the chunk.
  const version = 'experimental_context' in options && { sdkVersion: 6 }
  const response = { type: 'tool-approval-response', approvalId, toolCallId, ...answer, ...version }
  await run.call(step, (ctx) => ctx.step(`${step}:response`, () => ctx.emit(response)))
  return { denial: answer.approved ? null : denialText(answer.reason) }
}

/**
 * `useChat` sends an answer only after the response has ended, and only if the other tool calls have results. The
 * request therefore lists the calls that are running. The SDK reports an invalid call only later, so that call gets a
 * provisional error.
 */
async function emitRequest({ ctx, toolCalls, tools }: AgentRun, fields: object): Promise<void> {
  // The SDK starts the calls of one answer in the same tick.
  await setImmediate()
  const alongside: string[] = []
  for (const [id, { toolName, state }] of [...toolCalls]) {
    const isRunByPage = tools.has(toolName) && tools.get(toolName)?.execute === undefined
    if (state === 'started') alongside.push(id)
    else if (!isRunByPage) void ctx.emit(errorChunk(id, 'The tool has no result yet.'))
  }
  await ctx.emit({ type: 'tool-approval-request', ...fields, alongside })
}
