-- Stores one step of a rebuild of the index of sequences (see sequence_history.lua). It does nothing if the status has
-- changed, because another process has taken the step.
--
--! keys: meta definitions sequence_positions sequence_history
--! args:
--!   expected_status
--!   next_status
--!   members          the `SequenceMember` of each job to add, separated by line feeds
--! returns: 1 if the step was stored, else 0

local permissions = require('lib/permissions')
local sequence_history = require('sequences/sequence_history')

AssertType.hash(Key.sequence_positions)
AssertType.sorted_set(Key.sequence_history)
permissions.check(Key.meta, permissions.MOVE_COMMANDS)
if redis.call('HGET', Key.meta, Meta.HAS_SEQUENCES) ~= expected_status then return 0 end

local stored_members = {}
for member in string.gmatch(members, '[^\n]+') do
  local id = SequenceMember.id(member)
  if redis.call('HEXISTS', Key.definitions, id) == 1 then table.insert(stored_members, member) end
end
sequence_history.add(stored_members)
redis.call('HSET', Key.meta, Meta.HAS_SEQUENCES, next_status)
return 1
