/**
 * Runs one script on one connection with EVALSHA. If the server does not have the script, nothing ran, so the call is
 * repeated with EVAL. After a write, the call waits for the configured number of replicas.
 */

import { HoldfastError } from '../../../core/errors.ts'
import { withClosedKey } from '../../../lua/closed-guard.ts'
import type { LuaScript } from '../../../lua/script.ts'
import { replyWordOf } from './errors.ts'
import { KEYS_AND_ARGUMENTS_MAX, packArguments, unpackingVariant } from './packed-arguments.ts'
import type { ReconnectingConnection } from './reconnecting-connection.ts'
import type { RedisArgument, RedisReply } from './servers.ts'

export interface ScriptCall {
  readonly script: LuaScript
  readonly keys: readonly string[]
  readonly args: readonly RedisArgument[]
  readonly waitReplicas: number
  readonly timeoutMs: number
  /** The slot is being migrated to this node, which accepts the command only after ASKING. */
  readonly isAsking?: boolean
}

export function runScript(connection: ReconnectingConnection, call: ScriptCall): Promise<RedisReply> {
  const keys = call.script.isGuarded ? withClosedKey(call.keys) : call.keys
  const isPacked = keys.length + call.args.length > KEYS_AND_ARGUMENTS_MAX
  const script = isPacked ? unpackingVariant(call.script) : call.script
  const args = isPacked ? packArguments(call.args, keys.length) : call.args
  const head: RedisArgument[] = [script.sha1, keys.length]
  const commandArguments = head.concat(keys, args)
  return execute(connection, 'EVALSHA', commandArguments, call).catch((error: unknown) => {
    if (replyWordOf(error) !== 'NOSCRIPT') throw error
    commandArguments[0] = script.source
    return execute(connection, 'EVAL', commandArguments, call)
  })
}

/** Sends all commands synchronously, so that no other call's command can come between them. */
function execute(
  connection: ReconnectingConnection,
  name: string,
  args: readonly RedisArgument[],
  { script, isAsking, timeoutMs, waitReplicas }: ScriptCall,
): Promise<RedisReply> {
  if (isAsking) connection.send('ASKING', [], timeoutMs).catch(() => {})
  const reply = connection.send(name, args, timeoutMs)
  if (waitReplicas === 0 || !script.isWriting) return reply
  return Promise.all([reply, connection.confirm(waitReplicas)]).then(([result, count]) => {
    // @guard redis-write-waits-for-replicas
    if (count < waitReplicas) throw tooFewReplicas(connection.server, count, waitReplicas)
    return result
  })
}

function tooFewReplicas(server: string, count: number, waitReplicas: number): HoldfastError {
  return new HoldfastError(
    'STORE_UNAVAILABLE',
    `Redis at ${server}: ${count} of ${waitReplicas} replicas confirmed the write in time; check the replicas, or lower waitReplicas`,
    { details: { outcome: 'unknown', server, reply: 'WAIT', count } },
  )
}
