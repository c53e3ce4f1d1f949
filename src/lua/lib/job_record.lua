-- Parses and formats a job's two records. The header of its `Definition` says when and at what priority it was
-- enqueued. Its `RunRecord` has its state, fencing token and attempt count. key-map/records.ts shows both formats.
--
-- Both parsers return nil for a malformed record. They limit the length of each number, so that no later Redis command
-- can reject it after the script has started to write.
local function parse_header(definition)
  local created, sequence, priority, deadline, run_at = Definition.header_fields(definition)
  -- A time has 13 digits and a sequence 14. The other three numbers may average 16 characters.
  if not created or #created ~= 13 or #sequence ~= 14 or #priority + #deadline + #run_at > 48 then return nil end
  if deadline == '-' or run_at == '-' then return nil end
  return { created = created, sequence = sequence, priority = priority, deadline = deadline, run_at = run_at }
end

local function parse_run(run_record)
  local state, token, attempts, crashes, sequence, started, updated, run_at, finish_fields =
    RunRecord.fields(run_record)
  if not state or #sequence ~= 14 or #attempts > 9 or #crashes > 9 or #run_at > 16 then return nil end
  if finish_fields ~= '' and string.byte(finish_fields) ~= RunRecord.SEPARATOR_BYTE then return nil end
  return {
    state = state,
    token = token,
    attempts = tonumber(attempts),
    crashes = crashes,
    sequence = sequence,
    started = started,
    updated = updated,
    run_at = run_at,
    cancel_flag = state == RunState.CANCELLING and FinishFlag.CANCEL_REQUESTED or '',
  }
end

local function format_run(run)
  return run.state .. run.token .. '|' .. run.attempts .. '|' .. run.crashes .. '|' .. run.sequence .. '|'
    .. run.started .. ',' .. run.updated .. ',' .. run.run_at
end

-- Invalidates a token by removing its nonce. The epoch remains, so that the next epoch is higher.
local function revoked_token(token)
  return string.match(token, '^%d+:[^:]*') or ''
end

-- Returns the `Entry` of a runnable job in `Key.fifo` or `Key.ready`.
local function ready_entry(id, header, run_at)
  return Format.time(run_at) .. header.sequence .. id
end

-- Returns the member of a job in `Key.scheduled` or `Key.retrying`.
local function delayed_member(id, header)
  return Delayed.member(header.sequence, header.priority, id)
end
