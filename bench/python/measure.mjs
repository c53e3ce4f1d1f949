// Measures the sides of one row in turn, each run with a new Redis server.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Server } from '../server.mjs'
import { BATCH, TEXT } from './workload.mjs'

const LIMIT_MS = 180_000

async function figureOf(program, args, env) {
  const options = { cwd: import.meta.dirname, timeout: LIMIT_MS, env: { ...process.env, ...env } }
  const { stdout } = await promisify(execFile)(program, args, options)
  return Number(stdout.trim().split('\n').at(-1))
}

async function runOnce(side, { env, ...row }) {
  const { python, model, warmup, jobs } = row
  if (side === 'bare' || side === 'prefetch')
    return figureOf(python, ['-B', 'bare.py', side, model, BATCH, warmup, jobs, TEXT], env)
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-python-'))
  const server = await Server.open({ folder, fsync: 'everysec', rewritesLog: false })
  try {
    const args = ['drain.mjs', JSON.stringify({ ...row, side, url: server.url })]
    return await figureOf(process.execPath, args, { PYTHONDONTWRITEBYTECODE: '1', ...env })
  } finally {
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Returns a cell for each side, the first of which is `bare`: the median jobs per second, its range and its share. */
export async function measure(sides, row, runs) {
  const figures = sides.map(() => [])
  for (let run = 0; run < runs; run += 1)
    for (const [index, side] of sides.entries()) figures[index].push(await runOnce(side, row))
  const medians = figures.map((each) => each.sort((a, b) => a - b)[Math.floor(runs / 2)])
  const show = (figure) => Math.round(figure).toLocaleString('en-US')
  return figures.map((each, index) => {
    const share = index === 0 ? '' : `, ${(medians[index] / medians[0]).toFixed(2)}`
    return `${show(medians[index])} (${show(each[0])} to ${show(each.at(-1))})${share}`
  })
}
