/**
 * `holdfast doctor` checks the installation and the store, and suggests a fix for each problem. It exits with 1 if any
 * check is `wrong`. A `note` is informational. `--strict` makes every finding `wrong`.
 */
import { createRequire } from 'node:module'
import { connect, isHoldfastError } from '../../index.ts'
import { ADVICE } from '../../observe/findings/finding.ts'
import { MODULE_URL } from '../../worker-file.ts'
import { type Command, storeUrl } from '../command.ts'
import { type Check, isUnfinished, note, ok, wrong } from '../doctor/check.ts'
import { checkStore } from '../doctor/store.ts'
import { describeError } from '../failure.ts'
import type { Style } from '../output/output.ts'
import { maskStoreUrl } from '../output/text.ts'

const NODE_MIN = [20, 19] as const
/** A clock that shows a time before this release was published must be wrong. */
const RELEASED_AT = Date.UTC(2026, 0, 1)

const STATUS_STYLE: Readonly<Record<Check['status'], Style>> = { ok: 'green', note: 'yellow', wrong: 'red' }

const NAME_WIDTH = 20
/** Labels shown in place of check names. The names themselves are part of the `--json` output and cannot change. */
const LABELS: Readonly<Record<string, string>> = {
  lanes: 'queues',
  'clock of the store': 'store clock',
  freeBytes: 'reusable space',
  rights: 'permissions',
  'rights for streams': 'stream permissions',
  'rights for notifications': 'pub/sub permissions',
}

export const doctorCommand: Command = {
  name: 'doctor',
  usage: 'doctor [--strict]',
  summary: 'check the installation and the store, and suggest fixes',
  options: {
    strict: {
      type: 'boolean',
      meaning: 'also exit with 1 for any finding, including warnings, and search all of a huge backlog',
    },
  },
  async run(context) {
    const url = storeUrl(context)
    const checks = [
      checkNode(),
      await checkDriver(url.startsWith('sqlite:')),
      checkClock(),
      ...(await checkStore(context, url)),
    ].map((check): Check => (context.flags.strict === true && isFinding(check) ? { ...check, status: 'wrong' } : check))
    const isOk = checks.every(({ status }) => status !== 'wrong')
    const { output } = context
    output.result({ ok: isOk, url: maskStoreUrl(url), checks }, () => {
      for (const { name, status, found, advice } of checks) {
        output.line(
          { text: status.padEnd(6), style: STATUS_STYLE[status] },
          (LABELS[name] ?? name).padEnd(NAME_WIDTH),
          found,
        )
        if (advice !== null) output.line(' '.repeat(NAME_WIDTH + 6), '→ ', advice)
      }
      output.line(isOk ? summarizeNotes(checks) : 'Some checks failed. See the advice above.')
    })
    return isOk ? 0 : 1
  },
}

const isFinding = ({ name }: Check): boolean => Object.hasOwn(ADVICE, name)

function summarizeNotes(checks: readonly Check[]): string {
  if (checks.some(isUnfinished)) return 'Some checks did not finish. See the notes above.'
  const hasFindings = checks.some(isFinding)
  return hasFindings ? 'No check failed, but some problems need attention. See the notes above.' : 'All checks passed.'
}

function checkNode(): Check {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
  const isSupported = major > NODE_MIN[0] || (major === NODE_MIN[0] && minor >= NODE_MIN[1])
  const found = `${process.version} on ${process.platform} ${process.arch}`
  return isSupported ? ok('node', found) : wrong('node', found, `install Node ${NODE_MIN.join('.')} or later`)
}

/** Opens an in-memory database, because the driver loads its native module only on first use. */
async function checkDriver(isNeeded: boolean): Promise<Check> {
  const name = 'sqlite driver'
  try {
    await (await connect('sqlite::memory:')).close()
    const manifest = createRequire(MODULE_URL)('better-sqlite3/package.json') as { readonly version?: unknown }
    return ok(name, `better-sqlite3 ${String(manifest.version)}`)
  } catch (error) {
    const { problem, advice } = isHoldfastError(error) ? error.details : {}
    const found = typeof problem === 'string' ? `better-sqlite3: ${problem}` : describeError(error).line
    return (isNeeded ? wrong : note)(name, found, typeof advice === 'string' ? advice : 'see the error message')
  }
}

function checkClock(): Check {
  const now = new Date()
  const found = now.toISOString()
  return now.getTime() > RELEASED_AT ? ok('clock', found) : wrong('clock', found, 'correct the system clock')
}
