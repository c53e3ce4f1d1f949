-- Builds the run of a job that finishes or moves before its first claim.
local function first_run(header)
  return {
    state = 'Q', token = '', attempts = 0, crashes = '0', sequence = header.sequence, started = '', updated = now_text,
    run_at = (header.run_at ~= '' and header.run_at) or header.created, cancel_mark = '',
  }
end
