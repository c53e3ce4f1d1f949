/**
 * Sends the settings of a transactional step. The step's connection can have keep-alives that the store's connections
 * lack, and keeps its own if Holdfast's would make them worse. SHOW reads them, because it takes no snapshot.
 */
import { firstValue, type StepSettings } from '../backends/transactional.ts'
import { type AsynchronousTransaction, memberOf, type OpenTransaction, rowsOf } from './caller-transaction.ts'

/** The settings that the first connection of each opener had. */
const settingsByOpener = new WeakMap<OpenTransaction, Map<string, number>>()

export async function applySettings(
  caller: AsynchronousTransaction,
  open: OpenTransaction,
  { name, connectionCheck, keepAlive }: StepSettings,
): Promise<void> {
  const others = (await caller.mayCloseConnection?.()) ? [name, ...connectionCheck] : connectionCheck
  if (keepAlive.length === 0 || (await hasBetterKeepAlive(caller, open, keepAlive))) {
    await executeAll(caller, others)
    return
  }
  // This connection may be newer, or have another role. The check travels with the settings, to save a round trip.
  if (!isPositive(await executeAll(caller, ['SHOW tcp_user_timeout', ...keepAlive, ...others]))) return
  settingsByOpener.delete(open)
  const resets = keepAlive.map((text) => text.replace(/=.*/, 'TO DEFAULT'))
  await executeAll(caller, resets)
}

async function hasBetterKeepAlive(
  caller: AsynchronousTransaction,
  open: OpenTransaction,
  keepAlive: readonly string[],
): Promise<boolean> {
  const own = settingsByOpener.get(open) ?? (await readSettings(caller))
  settingsByOpener.set(open, own)
  // With keep-alives, a user timeout would end a live step after a short outage.
  return isPositive(own.get('tcp_user_timeout')) || silenceOf(own) < silenceOf(settingsIn(keepAlive))
}

const isPositive = (value: unknown): boolean => Number(value) > 0

async function readSettings(caller: AsynchronousTransaction): Promise<Map<string, number>> {
  const rows = (await caller.execute('SHOW ALL', [])).map((row) => Object.values(row))
  return new Map(rows.map(([name, value]) => [String(name), Number(value)]))
}

const settingsIn = (statements: readonly string[]): Map<string, number> =>
  new Map(statements.map((text) => text.split(' ')).map(([, , name = '', , value]) => [name, Number(value)]))

/** The seconds after which the server gives up on a silent host. Windows reports no value for a default. */
function silenceOf(settings: ReadonlyMap<string, number>): number {
  const read = (name: string): number => settings.get(`tcp_keepalives_${name}`) ?? 0
  return isPositive(read('idle')) ? read('idle') + read('interval') * read('count') : Number.POSITIVE_INFINITY
}

/** Returns the first value of the first statement. */
async function executeAll(caller: AsynchronousTransaction, texts: readonly string[]): Promise<unknown> {
  const replies = []
  for (const text of caller.acceptsScripts ? [texts.join('; ')] : texts) replies.push(await caller.execute(text, []))
  const [rows = []] = replies
  // For a script, `pg` returns a list of results in place of the rows.
  return firstValue(memberOf(rows[0], 'rows') === undefined ? rows : rowsOf(rows[0]))
}
