/** Receives and checks the messages of Stately's inspector. */
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { isDeepStrictEqual } from 'node:util'
import { createWebSocketInspector, type StatelyInspectionEvent } from '@statelyai/inspect'
import { expect, onTestFinished } from 'vitest'
import { type AnyMachineSnapshot, type AnyStateMachine, createMachine, type StateValue } from 'xstate'
import { eventually } from './event.ts'

type Messages = readonly StatelyInspectionEvent[]

/** Stately's own server listens on every interface, so the tests use its WebSocket library on the loopback address. */
const { WebSocketServer } = createRequire(createRequire(import.meta.url).resolve('@statelyai/inspect'))('ws')

/** Connects the real inspector to a local server, which collects its messages. */
export async function socketInspector() {
  const messages: StatelyInspectionEvent[] = []
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  await once(server, 'listening')
  const inspector = createWebSocketInspector({ url: `ws://127.0.0.1:${server.address().port}` })
  const [socket] = await once(server, 'connection')
  socket.on('message', (data: Buffer) => messages.push(JSON.parse(String(data))))
  socket.ping()
  await once(socket, 'pong')
  onTestFinished(() => {
    inspector.stop()
    server.close()
  })
  return { messages, inspect: inspector.inspect, shows: showsIn(messages) }
}

const namesOf = (messages: Messages): ReadonlyMap<string | undefined, string> =>
  new Map(messages.flatMap((each) => (each.type === '@xstate.actor' ? [[each.sessionId, each.name] as const] : [])))

export function snapshotsOf(messages: Messages, name: string): readonly AnyMachineSnapshot[] {
  const names = namesOf(messages)
  return messages.flatMap((each) =>
    each.type === '@xstate.snapshot' && names.get(each.sessionId) === name ? [each.snapshot as AnyMachineSnapshot] : [],
  )
}

/** The returned function waits until the named actor is in a state. */
export const showsIn = (messages: Messages) => (name: string, value: StateValue) =>
  eventually(
    (see) => {
      const names = namesOf(messages)
      const last = messages.findLast((each) => 'snapshot' in each && names.get(each.sessionId) === name)
      return isDeepStrictEqual(see(Object(last).snapshot?.value), value)
    },
    `${name} in ${JSON.stringify(value)}`,
  )

/** Describes the actors and events in order, as a sequence diagram shows them. */
export function storyOf(messages: Messages): readonly string[] {
  const names = namesOf(messages)
  const other = (word: string, id: string | undefined): string => (id === undefined ? '' : ` ${word} ${names.get(id)}`)
  return messages.flatMap((each) => {
    if (each.type === '@xstate.actor') return `${each.name} is created${other('by', each.parentId)}`
    if (each.type !== '@xstate.event') return []
    return `${names.get(each.sessionId)} gets ${each.event.type}${other('from', each.sourceId)}`
  })
}

/** Checks that every actor is announced once and first, and that each snapshot is a state of its definition. */
export function expectValidSnapshots(messages: Messages): void {
  const machines = new Map<string, AnyStateMachine>()
  for (const message of messages) {
    expect(machines.has(message.sessionId)).toBe(message.type !== '@xstate.actor')
    if (message.type === '@xstate.actor')
      machines.set(message.sessionId, createMachine(JSON.parse(message.definition ?? '')))
    if (!('snapshot' in message)) continue
    const { value, status } = message.snapshot as AnyMachineSnapshot
    const resolved = machines.get(message.sessionId)?.resolveState({ value, context: {} })
    expect({ value, isDone: status === 'done' }).toEqual({
      value: resolved?.value,
      isDone: resolved?.status === 'done',
    })
  }
}
