--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: ...
--! flags: allow-oom
--! returns: one letter per id: m removed, r running, p finished with a pending trigger, n not found; then ! if a
--!   follow-up was released
-- Removes jobs that are not running, with all of their data. It also cleans up after a job whose definition was deleted
-- by hand.
--@include lib/now
--@include lib/batch
--@include jobs/control/remove_job
--@include lib/check_keys
--@include lib/permissions
check_keys()
check_permissions(meta, MOVE_COMMANDS)
local letters = {}
for index, id in ipairs(ARGV) do
  local def, run_text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  if def and is_running(run_text) then
    letters[index] = 'r'
  elseif def and string.find(run_text or '', '^[CKD]') and has_pending_trigger(id) then
    letters[index] = 'p'
  else
    letters[index] = def and 'm' or 'n'
    remove_job(id, def, run_text)
  end
end
return table.concat(letters) .. released_mark()
