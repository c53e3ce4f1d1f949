-- Decodes acks other than completions. `otherAckArguments` in backends/redis/jobs/ack.ts encodes them, as ten arguments
-- each: kind, id, token, keep_ms, duration, outcome, crashes, failure, terms, extra.
-- - outcome: how the attempt is recorded in the history, or empty if it is not recorded.
-- - terms: for a wait, the number of signals that the run has seen, then one line per awaited signal name. For a
--   release, `unhandled` if the job never reached a worker.
-- - extra: the delay in milliseconds of a retry, wait or snooze (a release with a delay), or the code of a dead letter.
-- An invalid ack fails the call before any write.
local KINDS = { retry = true, dead = true, cancel = true, release = true, requeue = true, wait = true }

local function read_other_acks(count)
  local acks = {}
  for offset = args_read, args_read + 10 * (count - 1), 10 do
    local ack = {
      kind = ARGV[offset + 1],
      id = ARGV[offset + 2],
      token = ARGV[offset + 3],
      keep_ms = ARGV[offset + 4],
      duration = ARGV[offset + 5],
      outcome = ARGV[offset + 6],
      crashes = ARGV[offset + 7],
      failure = ARGV[offset + 8],
      terms = ARGV[offset + 9],
      extra = ARGV[offset + 10],
    }
    local is_extra_valid = ack.kind ~= 'retry' or tonumber(ack.extra)
    if ack.kind == 'release' then is_extra_valid = ack.extra == '' or tonumber(ack.extra) end
    if ack.kind == 'wait' then is_extra_valid = tonumber(ack.extra) and string.find(ack.terms, '^%d') end
    if not (KINDS[ack.kind] and is_extra_valid and (ack.keep_ms == '' or tonumber(ack.keep_ms))) then
      error({ err = 'HOLDFAST_ARGUMENTS invalid ack' })
    end
    acks[#acks + 1] = ack
  end
  args_read = args_read + 10 * count
  return acks
end
