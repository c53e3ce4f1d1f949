-- Builds the parsed `run` record (see lib/job_record.lua) of a job that has none, because it was never claimed.
local function first_run(header)
  return {
    state = 'Q',
    token = '',
    attempts = 0,
    crashes = '0',
    sequence = header.sequence,
    started = '',
    updated = now_text,
    run_at = (header.run_at ~= '' and header.run_at) or header.created,
    cancel_mark = '',
  }
end
