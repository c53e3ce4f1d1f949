// A module whose setup() stands for a model. It logs the life of each copy, and runs each job until its file exists.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, existsSync, openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'

const { FOLDER, MODEL = 'model', GPU = '', SETUP_MB = '0', SETUP_MS = '0' } = process.env
const log = (event) => appendFileSync(join(FOLDER, 'log'), `${event} ${MODEL}${GPU}\n`)
const kept = []

async function untilExists(name) {
  while (!existsSync(join(FOLDER, name))) await setTimeout(5)
}

export async function setup() {
  log('setup')
  if (existsSync(join(FOLDER, `dead${GPU}`))) throw new Error(`GPU ${GPU} is lost`)
  await setTimeout(Number(SETUP_MS))
  if (existsSync(join(FOLDER, 'slow'))) await untilExists('loaded')
  kept.push(Buffer.alloc(Number(SETUP_MB) << 20, 1))
  return { copy: crypto.randomUUID() }
}

export async function teardown({ copy }) {
  if (process.env.BLOCKS_ON !== undefined && !existsSync(join(FOLDER, 'unblocked')))
    readSync(openSync(process.env.BLOCKS_ON, 'r+'), Buffer.alloc(1))
  // Gives a successor the chance to start too early.
  await setTimeout(50)
  log(copy === undefined ? 'no context' : 'teardown')
}

export default async (input, ctx) => {
  if (Array.isArray(input)) return undefined
  const { until, create, keepMb, programMb, ms, env = [] } = input
  await ctx.progress('started')
  if (create !== undefined) appendFileSync(join(FOLDER, create), '')
  if (keepMb !== undefined) kept.push(Buffer.alloc(keepMb << 20, 1))
  if (programMb !== undefined) {
    const source = `globalThis.kept = Buffer.alloc(${programMb} << 20, 1); setInterval(() => {}, 1000)`
    await once(spawn(process.execPath, ['-e', source], { detached: true, stdio: 'ignore' }), 'exit')
  }
  if (ms !== undefined) await setTimeout(ms)
  if (until !== undefined) await untilExists(until)
  return { ...ctx.context, resources: ctx.resources, env: env.map((name) => process.env[name] ?? null) }
}
