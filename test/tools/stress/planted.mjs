// At least one planted bug for each rule of the checker. Each replaces a text in a copy of the build.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { readText, writeTexts } from '../../../scripts/texts.mjs'
import { copyBuild, root } from '../mutants/plant.mjs'

export const PLANTED_FOLDER = join(root, '.mutants', 'stress')

/** The file in `src`, the text and its replacement, by the bug's name. Its first word is the rule to break. */
export const BUGS = {
  lost: ['lua/jobs/claim/remove_claimed.lua', "Key.fifo, fifo_count, '-1'", "Key.fifo, fifo_count + 1, '-1'"],
  twice: ['lua/jobs/claim/remove_claimed.lua', "Key.fifo, fifo_count, '-1'", "Key.fifo, fifo_count - 1, '-1'"],
  'twice-confirmed': [
    'lua/jobs/ack/ack_retained.lua',
    'if run_record and lease_token',
    "if redis.call('INCR', 'planted') % 1000 == 1 then codes[#codes + 1] = AckCode.APPLIED elseif run_record and lease_token",
  ],
  order: ['lua/sequences/join_sequences.lua', 'return predecessor ~= nil', 'return false'],
  'order-topic': [
    'lua/topics/partitions.lua',
    "'ZRANGEBYLEX', Key.partition_queues, '[' .. partition, range_end",
    "'ZREVRANGEBYLEX', Key.partition_queues, range_end, '[' .. partition",
  ],
  concurrency: ['lua/limits/queue_limits.lua', 'in_flight = tonumber(in_flight)', 'in_flight = nil'],
  'concurrency-key': ['lua/limits/keys/key_policy.lua', 'tonumber(per_key_text)', 'tonumber(per_key_text) and 99'],
  rate: ['lua/limits/queue_limits.lua', 'count * limits.rate.period_ms', 'limits.rate.period_ms'],
  'rate-period': ['lua/limits/start_log.lua', 'rate.limit - log.total', 'math.huge'],
  quota: ['lua/limits/named/window_logs.lua', '{ limit = window.limit,', '{ limit = 2 * window.limit,'],
  'progress-full': [
    'actors/dispatch/queue-order.js',
    'const listed = [...this.candidates]',
    'const listed = [...(limitedQueues.size > 0 ? limitedQueues : this.candidates)]',
  ],
  'progress-waiting': ['actors/features/limits/limit-lender.js', 'heldSlots < dispatcher.concurrency / 2', 'true'],
  'allowance-slots': [
    'lua/limits/queue_limits.lua',
    'in_flight = tonumber(in_flight)',
    'in_flight = tonumber(in_flight) and 1',
  ],
  'allowance-tokens': [
    'lua/limits/queue_limits.lua',
    'count * limits.rate.period_ms',
    '2 * count * limits.rate.period_ms',
  ],
  'allowance-quota': ['lua/limits/named/window_logs.lua', 'return window.perMs + ', 'return 2 * window.perMs + '],
  maintenance: ['core/options/config.js', 'maintainMs: 60_000', 'maintainMs: 3_600_000'],
}

/** Returns the URL of the main module of a build with the bug. */
export function buildWithBug(name, folder = join(PLANTED_FOLDER, name)) {
  const [path, text, replacement] = BUGS[name]
  const file = join('src', path)
  const isLua = file.endsWith('.lua')
  copyBuild(folder)
  const source = readText(join(isLua ? root : folder, file))
  if (!source.includes(text)) throw new Error(`Cannot plant the bug '${name}': ${file} no longer contains "${text}".`)
  const changed = source.replace(text, replacement)
  if (isLua) writeTexts(root, folder, { [file]: changed })
  else writeFileSync(join(folder, file), changed)
  return pathToFileURL(join(folder, 'src/index.js')).href
}
