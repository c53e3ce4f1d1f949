-- Records that a replay continues a finished job, so that later signals to that job can be forwarded.
--
--! keys: definitions steps step_index
--! args:
--!   id  the finished job
--!   replay_id
--! returns: 1, or 0 if the job does not exist
--@include steps/step_store lib/permissions

AssertType.sorted_set(Key.step_index)
check_permissions(Key.definitions, MOVE_COMMANDS)
if redis.call('HEXISTS', Key.definitions, id) == 0 then return 0 end

-- The job's `StepHeader` has no field for replays. Each is a line in `awaited_names`, after the signal names that the
-- job waited for. signal_finished.lua recognises these lines by their prefix.
local header, replay_line = get_step_store().open(id), StepHeader.REPLAY_PREFIX .. replay_id
if not string.find(header.awaited_names, replay_line, 1, true) then
  header.awaited_names = header.awaited_names .. replay_line
end
step_store.save()
return 1
