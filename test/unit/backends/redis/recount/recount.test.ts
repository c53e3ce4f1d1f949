/** Tests that the recount accepts a consistent namespace and detects each kind of planted corruption. */
import { expect, test } from 'vitest'
import type { Column, Dump } from '../../../../support/redis/dump.ts'
import { recount } from '../../../../support/redis/recount/recount.ts'

// Guarantees: D9.

const NOW = 1_800_000_000_000
const TOKEN = `${NOW}000:w1:n1.0`

type Queue = Map<string, Map<string, string> | Map<string, number> | string[]>

const sequenceOf = (number: number): string => String(number).padStart(14, '0')
const orderOf = (number: number, at = NOW): string => `${at}${sequenceOf(number)}`

interface Shape {
  readonly priority?: number
  readonly deadline?: number
  readonly runAt?: number
  readonly key?: string
}

function definition(number: number, { priority = 0, deadline, runAt, key }: Shape = {}): string {
  const options = key === undefined ? '' : JSON.stringify({ idempotencyKey: key })
  return `${NOW} ${sequenceOf(number)} ${priority} ${deadline ?? ''} ${runAt ?? ''}\nsend\n${options}\nj1`
}

const run = (state: string, number: number, runAt = NOW): string =>
  `${state}${TOKEN}|1|0|${sequenceOf(number)}|${NOW},${NOW},${runAt}`

/**
 * Builds a queue with one job of each kind: new, prioritized, delayed, retrying, running with a cancel request, and the
 * three final states.
 */
function soundQueue(): Queue {
  const later = NOW + 500
  return new Map<string, Map<string, string> | Map<string, number> | string[]>([
    [
      'meta',
      new Map([
        ['sequence', '9'],
        ['removed', '1'],
      ]),
    ],
    [
      'defs',
      new Map([
        ['fresh', definition(2, { key: 'k', deadline: later })],
        ['first', definition(3, { priority: 5 })],
        ['later', definition(4, { runAt: later, deadline: later + 1 })],
        ['again', definition(5)],
        ['running', definition(6)],
        ['done', definition(7)],
        ['stopped', definition(8)],
        ['dead', definition(9)],
      ]),
    ],
    [
      'run',
      new Map([
        ['again', run('W', 5, later)],
        ['running', run('X', 6)],
        ['done', `${run('C', 7)}|1|`],
        ['stopped', `${run('K', 8)}|x|`],
        ['dead', `${run('D', 9)}||PANIC`],
      ]),
    ],
    ['fifo', [orderOf(1), `${orderOf(2)}fresh`]],
    ['ready', new Map([[`${orderOf(3)}first`, -5]])],
    ['scheduled', new Map([[`${sequenceOf(4)}0:later`, later]])],
    ['retrying', new Map([[`${sequenceOf(5)}0:again`, later]])],
    [
      'aside',
      new Map([
        ['first', 3],
        ['later', 4],
        ['again', 5],
      ]),
    ],
    [
      'deadlines',
      new Map([
        ['fresh', later],
        ['later', later + 1],
      ]),
    ],
    ['leases', new Map([['running', later]])],
    ['completed', new Map([['done', 7]])],
    ['cancelled', new Map([['stopped', 8]])],
    ['dlq', new Map([['dead', 9]])],
    ['outputs', new Map([['done', 'j2']])],
    [
      'keep',
      new Map([
        ['done', later],
        ['dead', later],
      ]),
    ],
    ['keep_outputs', new Map([['done', later]])],
    ['failures', new Map([['dead', '{}']])],
    ['terms', new Map([['again', '{}']])],
    ['history', new Map([['dead', '']])],
    ['progress', new Map([['running', 'j1']])],
    ['logs', new Map([['running', '7 1 1\n7 1 {}\n']])],
    ['idempotency', new Map([['k', 'fresh']])],
    ['keyed', new Map([['fresh', 'k']])],
  ])
}

const columnOf = (content: Map<string, string> | Map<string, number> | string[]): Column => {
  if (Array.isArray(content)) return { type: 'list', items: content }
  const isScored = [...content.values()].every((value) => typeof value === 'number')
  return isScored
    ? { type: 'zset', scores: content as Map<string, number> }
    : { type: 'hash', fields: content as Map<string, string> }
}

function dumpOf(queue: Queue): Map<string, Column> {
  return new Map<string, Column>([
    ['hf:{ns}:keyspace', { type: 'string', value: '1' }],
    ['hf:{ns}:lanes', { type: 'zset', scores: new Map([['mail', NOW]]) }],
    ['hf:{ns}:wake:mail', { type: 'list', items: ['1'] }],
    ...[...queue].map(([role, content]): [string, Column] => [`hf:{ns:mail}:${role}`, columnOf(content)]),
  ])
}

function damaged(queue: Queue, role: string): Map<string, string | number> & string[] {
  return queue.get(role) as unknown as Map<string, string | number> & string[]
}

test('finds no fault in a consistent namespace', () => {
  expect(recount(dumpOf(soundQueue()), 'ns')).toEqual([])
  expect(recount(new Map(), 'ns')).toEqual([])
  expect(recount(dumpOf(new Map([['meta', new Map([['sequence', '3']])]])), 'ns')).toEqual([])
})

/** Each expected fault message, and the corruption that causes it. */
const DAMAGES: readonly (readonly [says: string, (queue: Queue) => unknown])[] = [
  ['first in state - is in no place', (queue) => damaged(queue, 'ready').clear()],
  ['fresh in state - is in no place', (queue) => damaged(queue, 'fifo').pop()],
  ['done in state C is in no place', (queue) => damaged(queue, 'completed').delete('done')],
  ['running in state X is in no place', (queue) => damaged(queue, 'leases').delete('running')],
  ['again in state W is in no place', (queue) => damaged(queue, 'retrying').clear()],
  ['done in state C is in completed and leases', (queue) => damaged(queue, 'leases').set('done', 1)],
  ['dead in state D is in completed and dlq', (queue) => damaged(queue, 'completed').set('dead', 9)],
  ['running in state - is in leases', (queue) => damaged(queue, 'run').delete('running')],
  ['leases has ghost, which is not in defs', (queue) => damaged(queue, 'leases').set('ghost', 1)],
  ['dlq has ghost, which is not in defs', (queue) => damaged(queue, 'dlq').set('ghost', 1)],
  ['ready has ghost, which is not in defs', (queue) => damaged(queue, 'ready').set(`${orderOf(1)}ghost`, 0)],
  ['scheduled has ghost, which is', (queue) => damaged(queue, 'scheduled').set(`${sequenceOf(1)}0:ghost`, 1)],
  ['fifo has ghost, which is not in defs', (queue) => damaged(queue, 'fifo').push(`${orderOf(3)}ghost`)],
  ['aside has ghost, which is not in defs', (queue) => damaged(queue, 'aside').set('ghost', 1)],
  ['deadlines has ghost, which is not in defs', (queue) => damaged(queue, 'deadlines').set('ghost', 1)],
  ...['run', 'failures', 'terms', 'history', 'progress', 'logs'].map(
    (role) =>
      [`${role} has ghost, which is not in defs`, (queue: Queue) => damaged(queue, role).set('ghost', 'x')] as const,
  ),
  [
    'the log of running has 1 lines, but says 7 1 2',
    (queue) => damaged(queue, 'logs').set('running', '7 1 2\n7 1 {}\n'),
  ],
  ['the run of dead lacks an end', (queue) => damaged(queue, 'run').set('dead', run('D', 9))],
  ['the run of again tells an end', (queue) => damaged(queue, 'run').set('again', `${run('W', 5)}||`)],
  ['keep has running, which has not ended', (queue) => damaged(queue, 'keep').set('running', 1)],
  ['outputs has running, which is not completed', (queue) => damaged(queue, 'outputs').set('running', 'j1')],
  ['keep_outputs has dead, which has no output', (queue) => damaged(queue, 'keep_outputs').set('dead', 1)],
  ['keyed has ghost, which is not in defs', (queue) => damaged(queue, 'keyed').set('ghost', 'x')],
  ['keyed has fresh as nothing, not k', (queue) => damaged(queue, 'keyed').delete('fresh')],
  [
    'idempotency has k for undefined, not fresh',
    (queue) => damaged(queue, 'idempotency').set('x', 'dead') && damaged(queue, 'idempotency').delete('k'),
  ],
  ['idempotency has x for ghost, which is not so named', (queue) => damaged(queue, 'idempotency').set('x', 'ghost')],
  ['aside has fresh at 2', (queue) => damaged(queue, 'aside').set('fresh', 2)],
  ['aside has first at no place', (queue) => damaged(queue, 'aside').delete('first')],
  ['deadlines has fresh at no place', (queue) => damaged(queue, 'deadlines').delete('fresh')],
  ['deadlines has first at 7, not none', (queue) => damaged(queue, 'deadlines').set('first', 7)],
  ['meta counts 2 removed from fifo, which has 1', (queue) => damaged(queue, 'meta').set('removed', '2')],
  ['meta counts 1 removed from fifo, which has 0', (queue) => damaged(queue, 'fifo').shift()],
  ['fifo has nothing but removed entries', (queue) => damaged(queue, 'fifo').pop()],
  ['out of order', (queue) => damaged(queue, 'fifo').reverse()],
  ['fifo has fresh as', (queue) => damaged(queue, 'fifo').splice(1, 1, `${orderOf(2, NOW + 1)}fresh`)],
  ['fifo has first of priority 5', (queue) => damaged(queue, 'fifo').push(`${orderOf(3)}first`)],
  ['ready has first at 5, its priority is 5', (queue) => damaged(queue, 'ready').set(`${orderOf(3)}first`, 5)],
  ['scheduled has later at 1', (queue) => damaged(queue, 'scheduled').set(`${sequenceOf(4)}0:later`, 1)],
  ['completed has done at 1', (queue) => damaged(queue, 'completed').set('done', 1)],
  ['done has sequence 00000000000007 after the last, 6', (queue) => damaged(queue, 'meta').set('sequence', '6')],
  ['two jobs have sequence', (queue) => damaged(queue, 'defs').set('dead', definition(8))],
  ['the run of dead has sequence', (queue) => damaged(queue, 'run').set('dead', run('D', 1))],
  ['the record of dead cannot be read', (queue) => damaged(queue, 'run').set('dead', 'D')],
  ['the record of fresh cannot be read', (queue) => damaged(queue, 'defs').set('fresh', 'x')],
  ['meta has a field size', (queue) => damaged(queue, 'meta').set('size', '8')],
  ['meta counts 1 orphans', (queue) => damaged(queue, 'meta').set('orphans', '1')],
  ['attic is an unexpected hash', (queue) => queue.set('attic', new Map([['a', 'b']]))],
  ['outputs is an unexpected list', (queue) => queue.set('outputs', ['done'])],
  ['without jobs, and yet it has', (queue) => queue.delete('defs')],
]

test.each(DAMAGES)('detects: %s', (says, damage) => {
  const queue = soundQueue()
  damage(queue)
  expect(recount(dumpOf(queue), 'ns').some((fault) => fault.includes(says))).toBe(true)
})

test('detects workers without a heartbeat and heartbeats without a worker', () => {
  const extra: Dump = new Map([
    ...dumpOf(soundQueue()),
    [
      'hf:{ns}:workers',
      {
        type: 'hash',
        fields: new Map([
          ['a', '{}'],
          ['b', '{}'],
        ]),
      },
    ],
    [
      'hf:{ns}:beats',
      {
        type: 'zset',
        scores: new Map([
          ['b', 1],
          ['c', 1],
        ]),
      },
    ],
  ])
  expect(recount(extra, 'ns')).toEqual(['worker a has no heartbeat', 'the heartbeat of c has no worker'])
})

test('detects unknown keys and unregistered queues', () => {
  const extra: Dump = new Map([...dumpOf(soundQueue()), ['hf:{ns}:attic', { type: 'string', value: '' }]])
  expect(recount(extra, 'ns')).toEqual(['unknown key hf:{ns}:attic'])
  const unknown = dumpOf(soundQueue())
  unknown.delete('hf:{ns}:lanes')
  expect(recount(unknown, 'ns')).toEqual(['mail: not in the registry of queues'])
})
