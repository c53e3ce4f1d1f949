// Runs one plan row in its own process group, so a row that fails or hangs affects no other and leaves no process.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const ONE = fileURLToPath(new URL('../one.mjs', import.meta.url))
/** How long a server may take to shut down before it is killed. */
const GRACE_MS = 2_000
const LOG_TAIL_CHARACTERS = 1_500

function signalGroup({ pid }, signal) {
  try {
    process.kill(-pid, signal)
  } catch (error) {
    if (error.code !== 'ESRCH') throw error
  }
}

/** Parses the report, even if the process hung after printing it. */
function reportIn(output) {
  try {
    const report = JSON.parse(output.trim().split('\n').at(-1))
    return Number.isFinite(report.ours.median) ? report : null
  } catch {
    return null
  }
}

/** Returns `{ report }` or `{ error, log }`. `signal` aborts the row like the time limit does. */
export async function runRow(args, { limitSeconds, parentFolder, signal }) {
  const folder = mkdtempSync(join(parentFolder, '.bench-'))
  // PostgreSQL may run as another user.
  chmodSync(folder, 0o755)
  const child = spawn(process.execPath, [ONE, ...args, '--folder', folder, '--json'], { detached: true })
  const captured = { stdout: '', stderr: '' }
  for (const stream of Object.keys(captured)) {
    child[stream].setEncoding('utf8').on('data', (text) => {
      captured[stream] += text
    })
  }
  let killer
  const end = () => {
    signalGroup(child, 'SIGTERM')
    killer ??= setTimeout(() => signalGroup(child, 'SIGKILL'), GRACE_MS)
  }
  let isLate = false
  const limit = setTimeout(() => {
    isLate = true
    end()
  }, limitSeconds * 1_000)
  signal.addEventListener('abort', end)
  child.once('exit', end)
  const [code, killedBy] = await once(child, 'close')
  signal.removeEventListener('abort', end)
  for (const timer of [limit, killer]) clearTimeout(timer)
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 })
  const report = reportIn(captured.stdout)
  if (report !== null) return { report }
  const error = isLate ? `timed out after ${limitSeconds} s` : `exited with ${code ?? killedBy} and no result`
  return { error, log: captured.stderr.slice(-LOG_TAIL_CHARACTERS) }
}
