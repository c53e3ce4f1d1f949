/** Tests which primary a client uses when its Sentinels disagree. */
import { expect, test } from 'vitest'
import {
  type Answer,
  type ConnectionState,
  choosePrimary,
  NO_EPOCH,
} from '#dist/src/backends/redis/connection/sentinel/choose-primary.js'

const HEALTH = { '!': 'down', '~': 'unknown' } as const

/**
 * `a1` is host `a` at epoch 1, `a?` is host `a` without an epoch, and `-` is no answer. A following `!` means that the
 * server is down, `~` that its role is unconfirmed, and a letter is the Sentinel's id. The Sentinel of host `x`
 * lists no other server, like that of another deployment.
 */
function answerOf([host = '', epoch, mark = '']: string): Answer | null {
  if (host === '-') return null
  const health = HEALTH[mark as keyof typeof HEALTH] ?? 'up'
  const sentinelId = /\w/.test(mark) ? mark : undefined
  const servers = host === 'x' ? [] : ['a:6379', 'b:6379', 'c:6379']
  return { host, port: 6379, epoch: epoch === '?' ? NO_EPOCH : Number(epoch), health, sentinelId, servers }
}

test.each<[string, string, string, ConnectionState, string]>([
  ['finds no primary without an answer', '-', '- - -', 'lost', '-'],
  ['starts with the highest epoch, even of a minority', '-', 'a0 a0 b1', 'lost', 'b1'],
  ['starts with the first Sentinel at equal epochs', '-', '- a0 b0', 'lost', 'a0'],
  ['follows a higher epoch of one Sentinel', 'a0', 'a0 b1 a0', 'open', 'b1'],
  ['follows a higher epoch of the only Sentinel that answers', 'a0', '- b1 -', 'open', 'b1'],
  ['starts with the majority against another deployment', '-', 'x5 a0 a0', 'lost', 'a0'],
  ['starts with the first Sentinel against another deployment', '-', 'a0 x5', 'lost', 'a0'],
  ['stays if only another deployment answers', 'a0', '- - x5', 'open', 'a0'],
  ['stays if another deployment answers at its only address', 'a0y', 'x5z', 'open', 'a0y'],
  ['follows its own failover beside another deployment', 'a0', 'a0 b1 x5', 'open', 'b1'],
  ['waits for its own failover beside another deployment', 'a0', 'a0! a0! x5', 'failed', 'a0!'],
  ['follows all Sentinels to a primary that lists no other server', 'a0', 'x1 x1 x1', 'open', 'x1'],
  ['leaves a failed primary for one that lists no other server', 'a0', 'a0! x1 -', 'failed', 'x1'],
  ['stays if no Sentinel answers', 'b1', '- - -', 'open', 'b1'],
  ['stays if a majority is behind', 'b1', '- a0 a0', 'open', 'b1'],
  ['returns to the same primary if a majority is behind', 'b1', '- a0 a0', 'lost', 'b1'],
  ['keeps trying a failed primary if a minority is behind', 'b1', '- - a0', 'failed', 'b1'],
  ['keeps trying a failed primary that one Sentinel still names', 'b1', 'b1 a0 a0', 'failed', 'b1'],
  ['leaves a failed primary if a majority has lost its epochs', 'b5', 'c0 c0 -', 'failed', 'c0'],
  ['adopts the lower epoch that a majority gives the same primary', 'b5', 'b0 b0 -', 'open', 'b0'],
  ['keeps a connection if the same epoch has another address', 'a0', 'b0 b0 -', 'open', 'a0'],
  ['follows all Sentinels to another primary at the same epoch', 'a0', 'b0 b0 b0', 'open', 'b0'],
  ['follows all Sentinels to another primary at a lower epoch', 'a5', 'b0 b0', 'open', 'b0'],
  ['stays if all Sentinels name a server that is not a primary', 'b1', 'a0~ a0~', 'open', 'b1'],
  ['stays if another Sentinel at its only address reports a lower epoch', 'b1x', 'a0y', 'open', 'b1x'],
  ['stays if an unidentified Sentinel at its only address reports a lower epoch', 'b1', 'a0', 'open', 'b1'],
  ['follows its only Sentinel to another primary at a lower epoch', 'b1x', 'a0x', 'open', 'a0x'],
  ['reconnects to another address of the same epoch if its own is gone', 'a0', 'b0 b0 -', 'lost', 'b0'],
  ['reconnects to its own address while a Sentinel names it', 'a0', 'b0 a0 b0', 'lost', 'a0'],
  ['tries the next address of the same epoch after a failure', 'b0', 'a0 b0 c0', 'failed', 'c0'],
  ['tries the first address again after the last', 'c0', 'a0 b0 c0', 'failed', 'a0'],
  ['ignores a higher epoch whose server is down, if a majority names another', '-', 'a3! b0 b0', 'lost', 'b0'],
  ['keeps a higher epoch whose server is down against a minority', 'a3', 'a3! b0 -', 'failed', 'a3!'],
  ['follows a majority without epochs', 'a?', 'a? b? b?', 'open', 'b?'],
  ['ignores a minority without epochs', 'b?', 'a? - -', 'lost', 'b?'],
  ['leaves a failed primary for a minority without epochs', 'a?', 'b? - -', 'failed', 'b?'],
])('%s', (_title, current, answers, state, expected) => {
  expect(choosePrimary(answerOf(current), answers.split(' ').map(answerOf), state)).toEqual(answerOf(expected))
})
