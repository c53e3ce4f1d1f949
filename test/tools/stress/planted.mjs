// At least one planted bug for each rule of the checker. Each replaces a text in a Lua file of a copy of the build.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { readText, writeTexts } from '../../../scripts/texts.mjs'
import { copyBuild, root } from '../mutants/plant.mjs'

export const PLANTED_FOLDER = join(root, '.mutants', 'stress')

/** The file in `src/lua`, the text and its replacement, by the bug's name. Its first word is the rule to break. */
export const BUGS = {
  lost: ['jobs/claim/remove_claimed.lua', "Key.fifo, fifo_count, '-1'", "Key.fifo, fifo_count + 1, '-1'"],
  twice: ['jobs/claim/remove_claimed.lua', "Key.fifo, fifo_count, '-1'", "Key.fifo, fifo_count - 1, '-1'"],
  'twice-confirmed': [
    'jobs/ack/ack_retained.lua',
    'if run_record and lease_token',
    "if redis.call('INCR', 'planted') % 1000 == 1 then codes[#codes + 1] = AckCode.APPLIED elseif run_record and lease_token",
  ],
  order: ['sequences/join_sequences.lua', 'return predecessor ~= nil', 'return false'],
  'order-topic': [
    'topics/partitions.lua',
    "'ZRANGEBYLEX', Key.partition_queues, '[' .. partition, range_end",
    "'ZREVRANGEBYLEX', Key.partition_queues, range_end, '[' .. partition",
  ],
  concurrency: ['limits/queue_limits.lua', 'in_flight = tonumber(in_flight)', 'in_flight = nil'],
  'concurrency-key': ['limits/keys/key_policy.lua', 'tonumber(per_key_text)', 'tonumber(per_key_text) and 99'],
  rate: ['limits/queue_limits.lua', 'count * limits.rate.period_ms', 'limits.rate.period_ms'],
  quota: ['limits/named/window_logs.lua', 'used = used + bucket[2]', 'used = bucket[2]'],
}

/** Returns the URL of the main module of a build with the bug. */
export function buildWithBug(name) {
  const [path, text, replacement] = BUGS[name]
  const [file, folder] = [join('src/lua', path), join(PLANTED_FOLDER, name)]
  const source = readText(join(root, file))
  if (!source.includes(text)) throw new Error(`Cannot plant the bug '${name}': ${file} no longer contains "${text}".`)
  copyBuild(folder)
  writeTexts(root, folder, { [file]: source.replace(text, replacement) })
  return pathToFileURL(join(folder, 'src/index.js')).href
}
