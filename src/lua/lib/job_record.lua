-- Codecs for the records of a job.
--
-- `defs`: the first line is `<created 13> <sequence 14> <priority> <deadline or empty> <run_at or empty>`. The client
-- encodes the other lines (backends/redis/jobs/definition.ts).
--
-- `run`: `<state><token>|<attempts>|<crashes>|<sequence 14>|<started 13 or empty>,<updated 13>,<run_at>`. It is absent
-- until the job is first claimed or moved. The states are R running, X running with a cancellation request, Q queued, W
-- suspended or waiting for a retry (or queued after that), C completed, K cancelled and D dead.
--
-- For a finished job, `updated` is the finish time and `|<marks><duration or empty>|<code or empty>` follows. The marks
-- are x (cancellation was requested) and u (the output was undefined).
--
-- Both parsers return nil for a malformed record. They check lengths, so that Redis also accepts every number.
local function parse_header(def)
  local created, sequence, priority, deadline, run_at = string.match(def, '^(%d+) (%d+) (%-?%d+) (%-?%d*) (%-?%d*)\n')
  if not created or #created ~= 13 or #sequence ~= 14 or #priority + #deadline + #run_at > 48 then return nil end
  if deadline == '-' or run_at == '-' then return nil end
  return { created = created, sequence = sequence, priority = priority, deadline = deadline, run_at = run_at }
end

local function parse_run(run_text)
  local state, token, attempts, crashes, sequence, started, updated, run_at, finish_fields =
    string.match(run_text, '^([RXQWCKD])([^|]*)|(%d+)|(%d+)|(%d+)|(%d*),(%d+),(%-?%d+)(.*)$')
  if not state or #sequence ~= 14 or #attempts > 9 or #crashes > 9 or #run_at > 16 then return nil end
  if finish_fields ~= '' and string.byte(finish_fields) ~= 124 then return nil end -- Byte 124 is `|`.
  return {
    state = state,
    token = token,
    attempts = tonumber(attempts),
    crashes = crashes,
    sequence = sequence,
    started = started,
    updated = updated,
    run_at = run_at,
    cancel_mark = state == 'X' and 'x' or '',
  }
end

local function format_run(run)
  return run.state
    .. run.token
    .. '|'
    .. run.attempts
    .. '|'
    .. run.crashes
    .. '|'
    .. run.sequence
    .. '|'
    .. run.started
    .. ','
    .. run.updated
    .. ','
    .. run.run_at
end

-- Invalidates a token. The epoch remains, so that the next epoch is higher.
local function revoked_token(token)
  return string.match(token, '^%d+:[^:]*') or ''
end

-- The entry of a runnable job in `fifo` or `ready`: `<run_at 13><sequence 14><id>`.
local function ready_entry(id, header, run_at)
  return string.format('%013.0f', run_at) .. header.sequence .. id
end

-- The member of a job in `scheduled` or `retrying`: `<sequence 14><priority>:<id>`.
local function delayed_member(id, header)
  return header.sequence .. header.priority .. ':' .. id
end
