/**
 * The Node flags of one pool. An inherited flag may work only in the main thread, such as a preload that listens on a
 * fixed port. A load that fails is therefore repeated with fewer flags. The pool gives up a flag only if that helps.
 */
import type { MemberReply } from '../../../workers/member-protocol.ts'
import { invalidArgument } from '../../core/errors.ts'
import { parseFlags, preloadOf } from '../../core/node-flags.ts'
import { flagsRejectedByThreads } from '../../core/programs/start-helper.ts'
import type { Warn } from '../../core/telemetry.ts'
import type { Isolation } from '../../definitions/isolation.ts'
import { ENTRY_FLAG, inheritedFlags } from './inherited-flags.ts'

/** Another try of a load. `problem` is the reason why the first one failed. */
export interface Fallback {
  readonly flags: readonly string[]
  readonly problem: string
}

function explicitFlags(kind: Isolation['kind'], execArgv: readonly string[]): readonly string[] {
  const flags = parseFlags(execArgv).filter((flag) => !ENTRY_FLAG.test(flag))
  const rejected = kind === 'thread' ? flagsRejectedByThreads(flags) : []
  if (rejected.length === 0) return flags
  throw invalidArgument('execArgv', `a thread does not accept ${rejected.join(', ')}. Set isolation: 'process'`)
}

export class PoolFlags {
  current: readonly string[]
  readonly #isolation: Isolation
  readonly #warn: Warn
  readonly #loadedModules = new Set<number>()

  /** Throws INVALID_ARGUMENT. */
  constructor(isolation: Isolation, warn: Warn) {
    const { kind, execArgv } = isolation
    this.current = execArgv ? explicitFlags(kind, execArgv) : inheritedFlags(kind)
    this.#isolation = isolation
    this.#warn = warn
  }

  /** Returns the flags for another try, or null if `tried` cannot have caused the failure. */
  nextTry(tried: readonly string[], module: number, reply: MemberReply, isFirstTry: boolean): readonly string[] | null {
    const fewer = this.#fewerThan(tried, module, reply)
    if (fewer === null || !isFirstTry || reply.failedAt === 'preloadTimeout') return fewer
    // A single failure, such as a dropped connection, must not cost a handler its monitoring agent or its loader.
    return tried.some((flag) => preloadOf(flag) !== null) ? tried : fewer
  }

  #fewerThan(tried: readonly string[], module: number, { failedAt }: MemberReply): readonly string[] | null {
    if (failedAt === undefined || tried.length === 0 || this.#isolation.execArgv) return null
    const isFirstLoad = !this.#loadedModules.has(module)
    // The last preload goes first, because it may depend on a loader before it.
    const last = tried.findLastIndex((flag) => preloadOf(flag) !== null)
    const mayBePreload = isFirstLoad || failedAt === 'exit' || failedAt === 'preloadTimeout'
    if (last >= 0) return mayBePreload ? tried.filter((_, index) => index !== last) : null
    if (!isFirstLoad) return null
    if (failedAt === 'resolve') return []
    // A crash is no reason to run another build of the code.
    const conditions = tried.filter((flag) => flag.startsWith('--conditions='))
    return failedAt === 'exit' && conditions.length < tried.length ? conditions : null
  }

  recordLoaded(module: number, fallback: Fallback | null): void {
    const skipped = this.current.filter((flag) => fallback?.flags.includes(flag) === false)
    if (fallback !== null && skipped.length > 0) {
      this.#warn(
        { code: 'NODE_FLAGS_SKIPPED' },
        `a handler ${this.#isolation.kind} runs without ${skipped.join(' ')}. Set the execArgv option to choose its flags. With all flags, it failed: ${fallback.problem}`,
      )
      // Flags that have worked before stay, because the failure may have had another cause.
      if (!this.#loadedModules.has(module)) this.current = fallback.flags
    }
    this.#loadedModules.add(module)
  }
}
