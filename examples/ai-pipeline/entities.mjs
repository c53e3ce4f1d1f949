// The store and the definitions that the server and the worker share.
import { mkdirSync } from 'node:fs'
import { connect, defineEntity } from 'holdfast'
import { defineChat } from 'holdfast/ai'
import { loadOldChat } from './mocks.mjs'

const folder = process.env.DATA_FOLDER ?? 'ai-pipeline-data'
mkdirSync(folder, { recursive: true })
export const hf = await connect(`sqlite:${folder}/jobs.db`)

/** A chat id has the form `tenant.name`. */
export const tenantOf = (chatId) => chatId.split('.')[0]

// With this concurrency key, a 429 from the provider pauses only one tenant.
export const chat = defineChat('chat', { concurrencyKey: tenantOf, load: loadOldChat })
export const budget = defineEntity('budget', { initial: () => ({ spent: 0 }) })

export async function tokensLeft(chatId) {
  const state = await hf.entity(budget, tenantOf(chatId)).state()
  return Math.max(0, Number(process.env.TOKEN_BUDGET ?? 2_000) - (state?.spent ?? 0))
}
