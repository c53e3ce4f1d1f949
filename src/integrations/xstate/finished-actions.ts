/**
 * Lets the retry or replay of a message skip the actions that have finished. A failed attempt stores them in one
 * checkpoint, so a message that succeeds costs no store call and no hashing.
 */
import { hash } from 'node:crypto'
import type { AnyActorRef, AnyStateMachine, InspectionEvent } from 'xstate'
import { isThenable } from '../../actors/attempt/user-values.ts'
import { encodeValue } from '../../backends/codec.ts'
import { LIMITS } from '../../core/options/config.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { actionsMarker } from '../../rules/steps/markers.ts'
import type { ActorTree } from './actor-tree.ts'
import { type CustomAction, interceptActions, logicOf } from './internals.ts'

/** Bounds the work after an endless cycle of transitions. Later actions of the message run again. */
const TRACKED_MAX = 1_000
const KEY_CHARS = 16

interface Call {
  readonly actor: AnyActorRef
  readonly action: CustomAction
  isFinished: boolean
  /** The failed attempt loses the event, so the action must send it again. */
  mayHaveSent: boolean
}

/** Returns the fields that a function's text names, or the whole context if the function seems to pass it on. */
function contextUsedBy(code: string, context: object): unknown {
  const words = new Set(code.match(/[\p{ID_Continue}$]+/gu))
  if (!words.has('context')) return null
  const named = Object.entries(context ?? {}).filter(([field]) => words.has(field))
  // The first bare mention is the parameter.
  const isPassedOn = (code.match(/\bcontext\b(?!\s*\??\.)/g) ?? []).length > 1
  return isPassedOn || named.length === 0 ? context : named
}

export class FinishedActions {
  readonly #storedKeys = new Set<string>()
  readonly #calls: Call[] = []
  readonly #occurrences = new Map<string, number>()
  readonly #pending = new Set<Call>()
  #executing: Call | null = null
  #checkpointCount = 0

  constructor(
    private readonly tree: ActorTree,
    private readonly context: JobContext<unknown>,
  ) {}

  async load(checkpointCount = 0): Promise<void> {
    while (this.#checkpointCount < checkpointCount)
      for (const key of await this.#nextStep([])) this.#storedKeys.add(key)
  }

  /** Never rejects, because the job must report the action's error. Without the checkpoint, the actions run again. */
  async store(): Promise<void> {
    const occurrences = new Map<string, number>()
    const keys = this.#calls.flatMap((call) => {
      const key = this.#keyOf(call, occurrences)
      return call.isFinished && !call.mayHaveSent ? key : []
    })
    if (keys.length > 0) await this.#nextStep(keys).catch(() => undefined)
  }

  inspect(event: InspectionEvent): void {
    const actor = event.actorRef as AnyActorRef
    if (event.type === '@xstate.actor') interceptActions(actor, (action) => this.#run(actor, action))
    // Only a call of `send()` has no source. After an `await`, any unfinished action may have made that call.
    if (event.type === '@xstate.event' && event.sourceRef === undefined)
      for (const call of this.#executing === null ? this.#pending : [this.#executing]) call.mayHaveSent = true
  }

  #nextStep(keys: string[]): Promise<string[]> {
    return this.context.step(actionsMarker(++this.#checkpointCount), () => keys)
  }

  #run(actor: AnyActorRef, action: CustomAction): unknown {
    const { exec, info, params } = action
    if (this.#calls.length >= TRACKED_MAX) return exec(info, params)
    const call: Call = { actor, action, isFinished: false, mayHaveSent: false }
    this.#calls.push(call)
    if (this.#storedKeys.size > 0 && this.#storedKeys.has(this.#keyOf(call, this.#occurrences))) return undefined
    const outer = this.#executing
    this.#executing = call
    try {
      const result = exec(info, params)
      call.isFinished = !isThenable(result)
      return call.isFinished ? result : this.#await(call, result)
    } finally {
      this.#executing = outer
    }
  }

  async #await(call: Call, result: unknown): Promise<void> {
    this.#pending.add(call)
    try {
      await result
      call.isFinished = true
    } finally {
      this.#pending.delete(call)
    }
  }

  /**
   * A position would identify another action after a deployment. The key includes the action's data, because a retry
   * can assign another value, such as a random code, which the action must then deliver.
   */
  #keyOf({ actor, action: { type, exec, info, params } }: Call, occurrences: Map<string, number>): string {
    const code = String(exec)
    const isNamed = (logicOf(actor) as AnyStateMachine).implementations.actions[type] === exec
    const identity = JSON.stringify([actor.id, info.event.type, isNamed ? type : code.replace(/\s/g, '')])
    const occurrence = (occurrences.get(identity) ?? 0) + 1
    occurrences.set(identity, occurrence)
    const data = [params, contextUsedBy(code, info.context)].map((value) => this.#digest(value))
    return hash('sha256', [identity, occurrence, ...data].join(), 'base64url').slice(0, KEY_CHARS)
  }

  #digest(value: unknown): string {
    try {
      return hash('sha256', encodeValue(this.tree.values.mark(value), 'action', LIMITS.payloadBytes))
    } catch {
      // Parameters need not be storable.
      return ''
    }
  }
}
