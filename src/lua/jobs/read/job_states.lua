--! keys: defs run scheduled retrying aside
--! args: ...
--! flags: no-writes
--! returns: one letter per id, as in state_letters.lua
-- Reads only the states of jobs. Clients that wait for results poll this script.
--@include jobs/read/state_letters
return table.concat(state_letters(ARGV))
