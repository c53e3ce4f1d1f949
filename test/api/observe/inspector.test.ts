/** Jobs in the Stately inspector, tested through its own WebSocket server and receiver. */
import { createWebSocketInspector, createWebSocketReceiver } from '@statelyai/inspect'
import { createInspectorServer } from '@statelyai/inspect/server'
import { connect, defineJob, handle } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { eventually, rejection } from '../../support/event.ts'
import { freePort } from '../../support/servers/free-port.ts'

it('shows each running job as an actor with its state transitions', async () => {
  const port = await freePort()
  const url = `ws://127.0.0.1:${port}`
  const server = createInspectorServer({ port, autoOpen: false })
  const inspector = createWebSocketInspector({ url })
  onTestFinished(() => {
    inspector.stop()
    server.stop()
  })
  const hf = await connect('memory:', { inspect: inspector.inspect })
  onTestFinished(() => hf.close())
  const job = await hf.enqueue('greet', null)
  await hf.runUntilEmpty({ handlers: [handle(defineJob('greet'), () => 'hello')] })

  // The server replays past events to a receiver that connects later.
  const events: { type: string; name?: string; snapshot?: { value?: string }; sessionId: string }[] = []
  createWebSocketReceiver({ server: url }).subscribe((event) => void events.push(event as never))
  const actor = await eventually(() => events.find(({ name }) => name === job.id), 'the actor of the job')
  const states = () =>
    events.flatMap(({ type, sessionId, snapshot }) =>
      type === '@xstate.snapshot' && sessionId === actor.sessionId ? [snapshot?.value] : [],
    )
  await eventually(() => states().includes('completed'), 'its end')
  expect([...new Set(states())]).toEqual(['queued', 'running', 'completed'])
})

it('rejects an inspect option that is neither a function nor an inspector', async () => {
  const error = await rejection(connect('memory:', { inspect: {} }))
  expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringContaining('inspect') })
})
