/**
 * Runs seeded conversations through the plain AI SDK, and through Holdfast with crashes and provider errors. The real
 * providers must send the same requests, and the page must end with the same messages. `system/chaos/chat` continues
 * this comparison with the user's other actions, and with killed processes.
 */
import type { UIMessage } from 'ai'
import { defineJob, type Holdfast, handle, type JobContext, retry } from 'holdfast'
import { chatResponse, chatRoute, defineChat, durableModel, durableTools, handleChat } from 'holdfast/ai'
import { describe, expect, it } from 'vitest'
import { openPage } from '../../support/ai/chat-pages.ts'
import { PROVIDERS, REFUSALS, startProviderServer } from '../../support/ai/provider-server.ts'
import { SDKS } from '../../support/ai/sdks.ts'
import { eventually } from '../../support/event.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { agentSettings, answerTo, contentOf, errorText } from '../../support/suites/agents/conversation.ts'
import type { Harness, SuiteContext } from '../../support/suites/harness.ts'

const LEASE_MS = 600_000
const FAULTS_PER_QUESTION = 3
const POLICY = { retry: retry.immediate(20), maxCrashes: 20 }
const chat = defineChat<UIMessage>('chat', POLICY)
const answerJob = defineJob<UIMessage[]>('answer', POLICY)
const CASES = SDKS.flatMap((sdk) =>
  PROVIDERS.flatMap((provider) =>
    (['chatRoute', 'chatResponse'] as const).map((api) => ({ sdk, version: sdk.version, provider, api })),
  ),
)

class Faults {
  remaining = 0
  count = 0
  /** The latest run of the handler. */
  run: JobContext<unknown> | undefined
  readonly #crashed = new Set<unknown>()

  constructor(
    readonly random: SeededRandom,
    private readonly harness: Harness,
    private readonly hf: Holdfast,
  ) {}

  /** The first chance is always taken, so that every conversation has a fault. */
  take(): boolean {
    if (this.remaining === 0 || (this.count > 0 && !this.random.chance(0.3))) return false
    this.remaining -= 1
    this.count += 1
    return true
  }

  /** The caller hangs, and its run loses the lease. The worker may renew an expired lease, so the clock can jump again. */
  async crash(run = this.run): Promise<never> {
    if (run !== undefined && run === this.run && !this.#crashed.has(run)) {
      this.#crashed.add(run)
      await eventually(async () => {
        await this.harness.advance(2 * LEASE_MS)
        return (await this.hf.maintain()).reaped > 0 || run !== this.run
      }, 'the recovery of the lease')
      // This write ends the attempt, as a dead process would. A process runs only one job with repeated crashes at a time.
      await run.progress(0).catch(() => {})
    }
    return await new Promise(() => {})
  }
}

export function differentialSuite({ harness }: SuiteContext): void {
  describe.each(CASES)('AI SDK $version with $provider and $api', ({ sdk, version, provider, api }) => {
    const { ai } = sdk
    // `chatResponse` words the error of an invalid call differently.
    const hasInvalidCalls = api === 'chatRoute'

    async function runPlain(questions: readonly string[]) {
      const server = await startProviderServer((request) => answerTo(request, hasInvalidCalls))
      const page = sdk.openChat(async (request) => {
        const settings = await agentSettings(sdk, Object(await request.json()).messages, () => {})
        return ai
          .streamText({ ...settings, model: server.model(provider, version) })
          .toUIMessageStreamResponse({ onError: errorText })
      })
      for (const text of questions) await page.sendMessage({ text })
      expect(page.error).toBeUndefined()
      return { requests: server.requests.map(({ body }) => body), messages: contentOf(page.messages) }
    }

    async function startAgent(hf: Holdfast, faults: Faults) {
      const answered: unknown[] = []
      const server = await startProviderServer((request) => {
        const blocks = answerTo(request, hasInvalidCalls)
        if (!faults.take()) {
          answered.push(request.body)
          return blocks
        }
        const fault = faults.random.pick([
          'crash',
          'crash',
          'crash',
          'close',
          'reset',
          'overloaded',
          'rateLimit',
        ] as const)
        if (fault === 'rateLimit') return REFUSALS[provider][fault]
        const interrupt = () =>
          fault === 'crash' ? faults.crash() : fault === 'overloaded' ? REFUSALS[provider][fault] : fault
        return { blocks, at: 0.8 * faults.random.next(), interrupt }
      })
      const stream = async (messages: UIMessage[], ctx: JobContext<unknown>) => {
        faults.run = ctx
        const settings = await agentSettings(sdk, messages, () => faults.take() && faults.crash(ctx))
        return ai.streamText({
          ...settings,
          model: durableModel(ctx, server.model(provider, version)),
          tools: durableTools(ctx, settings.tools),
        })
      }
      const handler =
        api === 'chatRoute'
          ? handleChat(chat, async ({ messages }, ctx) =>
              (await stream(messages, ctx)).toUIMessageStream({ onError: errorText }),
            )
          : handle(answerJob, async (messages, ctx) => (await stream(messages, ctx)).text)
      await harness().worker(hf, { handlers: [handler], concurrency: 20, lease: LEASE_MS, reap: '1d' })
      return answered
    }

    function openJobPage(hf: Holdfast) {
      let jobId = ''
      return sdk.openChat(async (request) => {
        if (request.method === 'POST')
          jobId = (await hf.enqueue(answerJob, Object(await request.clone().json()).messages)).id
        return chatResponse(hf, jobId, request, { sendReasoning: true })
      })
    }

    it.each(seeds(1))('equals the plain SDK (seed %i)', async (seed) => {
      const questions = [1, 2].map((number) => `Question ${number} of seed ${seed} for ${api} ${version}`)
      const expected = await runPlain(questions)
      const hf = await harness().connect()
      const faults = new Faults(new SeededRandom(seed * 100 + expected.requests.length), harness(), hf)
      const answered = await startAgent(hf, faults)
      const page = api === 'chatRoute' ? openPage(sdk, chatRoute(hf, chat, { authorize: () => true })) : openJobPage(hf)
      for (const text of questions) {
        faults.remaining = FAULTS_PER_QUESTION
        await page.sendMessage({ text })
        await eventually(async (see) => {
          // The client of version 6 cannot remove withdrawn text, so the page of `chatResponse` reloads the message.
          if (api === 'chatResponse' && page.status === 'error') await page.resumeStream()
          return see(page.status) === 'ready'
        }, 'the answer')
      }
      expect(contentOf(page.messages)).toEqual(expected.messages)
      expect(answered).toEqual(expected.requests)
    })
  })
}
