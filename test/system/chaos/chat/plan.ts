/** The seeded actions of a user, and the model's answers to them. */
import { ANSWER_FORMATS } from '../../../support/ai/provider-formats.ts'
import type { Block, InterruptedAnswer, ProviderRequest } from '../../../support/ai/provider-server.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { answerTo } from '../../../support/suites/agents/conversation.ts'

export const OPENINGS = ['ask', 'edit', 'regenerate', 'remove'] as const
export const COURSES = ['approve', 'deny', 'page tool', 'stop text', 'stop tool', 'stop dead worker'] as const
export const LAST_WORDS = 'and then'

export interface Turn {
  readonly seed: number
  readonly opening: (typeof OPENINGS)[number]
  /** The answer has this event. It may have further approvals and page tools. */
  readonly course: (typeof COURSES)[number]
  /** The number of model calls with tools before the last call. */
  readonly toolSteps: number
}

function shuffle<T>(random: SeededRandom, items: readonly T[]): T[] {
  const rest = [...items]
  return items.flatMap(() => rest.splice(random.integer(0, rest.length - 1), 1))
}

/** Each plan has every opening and every course. */
export function planTurns(random: SeededRandom): readonly Turn[] {
  const openings = shuffle(random, OPENINGS)
  const firstQuestions = COURSES.length - OPENINGS.length
  return shuffle(random, COURSES).map((course, index) => ({
    seed: random.bits(),
    opening: openings[index - firstQuestions] ?? 'ask',
    course,
    toolSteps: random.integer(course.startsWith('stop') ? 0 : 1, 2),
  }))
}

export const stopsText = ({ course }: Turn): boolean => course === 'stop text' || course === 'stop dead worker'

export function blocksOf(turn: Turn, step: number): readonly Block[] {
  const { seed, course, toolSteps } = turn
  const blocks = answerTo({ text: `${seed} ${step}` }, true)
  if (step >= toolSteps) {
    const text = `This is the last part of answer ${seed}, ${stopsText(turn) ? LAST_WORDS : 'goodbye'}`
    return [...blocks.filter((block) => 'reasoning' in block), course === 'stop tool' ? { tool: 'ship' } : { text }]
  }
  const random = new SeededRandom(seed + step)
  const required = course === 'page tool' ? 'locate' : course.startsWith('stop') ? 'notify' : 'pay'
  const tools = [step === 0 ? required : 'notify', ...['pay', 'locate'].filter(() => random.chance(0.25))]
  return [...blocks, ...tools.map((tool) => ({ tool }))]
}

/** Sends all text, but never ends it. */
export function stall({ provider }: ProviderRequest, blocks: readonly Block[]): InterruptedAnswer {
  const { events } = ANSWER_FORMATS[provider](blocks, '', '')
  const sent = events.findLastIndex(({ type }) => /output_text\.delta|content_block_delta/.test(type)) + 1
  return { blocks, at: (sent + 0.5) / events.length, interrupt: () => new Promise(() => {}) }
}
