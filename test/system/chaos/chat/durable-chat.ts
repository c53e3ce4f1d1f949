/** A chat on Holdfast. In each turn, its worker hangs at a seeded point until the test kills the process. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import type { Holdfast } from 'holdfast'
import { chatHistory, chatRoute } from 'holdfast/ai'
import { expect, onTestFinished } from 'vitest'
import { openPage, transcriptOf } from '../../../support/ai/chat-pages.ts'
import {
  type Provider,
  type ProviderRequest,
  type Reply,
  startProviderServer,
} from '../../../support/ai/provider-server.ts'
import type { SDKS } from '../../../support/ai/sdks.ts'
import type { SeededRandom } from '../../../support/simulation/random.ts'
import { contentOf } from '../../../support/suites/agents/conversation.ts'
import { chat } from './agent.ts'
import type { Outcome } from './plain-chat.ts'
import { blocksOf, stall, stopsText, type Turn } from './plan.ts'
import { User } from './user.ts'

/** Resolves when the worker is dead. */
export type AwaitKill = (place: string) => Promise<unknown>
type ToolRun = { readonly name: string; readonly key?: string }

/** Serves and records the model calls and tools of one turn. */
class TurnRun {
  readonly requests: unknown[] = []
  readonly effects: ToolRun[] = []
  isShipping = false
  readonly killPlace: string
  #passesBeforeKill: number

  constructor(
    private readonly turn: Turn,
    { requests, tools }: Outcome,
    private readonly random: SeededRandom,
    private readonly awaitKill: AwaitKill,
  ) {
    const places = turn.course === 'stop dead worker' ? ['stop'] : [...requests.map(() => 'model'), ...tools]
    this.killPlace = random.pick([...new Set(places)].sort())
    this.#passesBeforeKill = random.integer(0, places.filter((place) => place === this.killPlace).length - 1)
  }

  answer(request: ProviderRequest): Reply {
    const { turn } = this
    const blocks = blocksOf(turn, this.requests.length)
    if (this.#isKilledAt('model')) {
      // A real model words its second answer differently, so the page must withdraw the first one.
      const lost = this.random.chance(0.5) ? blocks : [{ text: 'Lost words' }, { tool: 'locate' }, ...blocks]
      const interrupt = () => this.awaitKill('model').then(() => 'reset' as const)
      return { blocks: lost, at: 0.7 * this.random.next(), interrupt }
    }
    this.requests.push(request.body)
    return stopsText(turn) && this.requests.length > turn.toolSteps ? stall(request, blocks) : blocks
  }

  async runTool(run: ToolRun): Promise<void> {
    if (run.key !== undefined) this.effects.push(run)
    if (this.#isKilledAt(run.name)) await this.awaitKill(run.name)
    else this.isShipping = run.name === 'ship'
  }

  /** A kill repeats the interrupted tool and may repeat parallel calls, each with the same idempotency key. */
  get deduplicatedEffects(): readonly string[] {
    const isRepeat = ({ name, key }: ToolRun, index: number) =>
      name === this.killPlace && this.effects.findIndex((first) => first.key === key) < index
    return this.effects.filter((run, index) => !isRepeat(run, index)).map(({ name }) => name)
  }

  #isKilledAt(place: string): boolean {
    return place === this.killPlace && this.#passesBeforeKill-- === 0
  }
}

async function serveTools(runTool: (run: ToolRun) => Promise<void>): Promise<string> {
  const server = createServer(async (request, response) => {
    // A parallel tool may be killed in the middle of its request.
    const run = await json(request).catch(() => null)
    if (run !== null) await runTool(run as ToolRun)
    response.writeHead(204, { connection: 'close' }).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${Object(server.address()).port}`
}

export async function durableChat(sdk: (typeof SDKS)[number], provider: Provider, hf: Holdfast, random: SeededRandom) {
  let run: TurnRun
  const { origin } = await startProviderServer((request) => run.answer(request))
  const body = { version: sdk.version, provider, origin, toolUrl: await serveTools((tool) => run.runTool(tool)) }
  const id = `${provider}-${sdk.version}-${random.bits()}`
  const route = chatRoute(hf, chat, { authorize: () => true })
  const user = new User((init) => openPage(sdk, route, { ...init, id, body }))

  return async (turn: Turn, expected: Outcome, awaitKill: AwaitKill): Promise<readonly string[]> => {
    const reloadsAfterKill = random.chance(0.3)
    run = new TurnRun(turn, expected, random, async (place) => {
      await awaitKill(place)
      if (reloadsAfterKill) void user.reload()
    })
    const label = `chat ${id}, ${JSON.stringify(turn)}, killed in ${run.killPlace}`
    if (random.chance(0.3)) await user.reload()
    await user
      .play(turn, () => run.isShipping)
      .catch((cause) => {
        throw new Error(`${label}, ${user.page.status}: ${transcriptOf(user.page)}`, { cause })
      })
    if (run.killPlace === 'stop') await awaitKill('stop')
    if (turn.course.startsWith('stop')) await user.stop(turn)
    // The provider derives its ids from the request, so a different request would also change the messages.
    expect(run.requests, label).toEqual(expected.requests)
    expect(contentOf(user.page.messages), label).toEqual(expected.messages)
    expect(user.actions.toSorted(), label).toEqual(expected.actions)
    expect(run.deduplicatedEffects, label).toEqual(expected.tools.filter((name) => name === 'pay' || name === 'ship'))
    expect(contentOf((await chatHistory(hf, chat, id).read()).messages), label).toEqual(expected.messages)
    return user.actions
  }
}
