--! keys: defs run scheduled retrying aside
--! args: ...
--! flags: no-writes
--! returns: one letter an id, as in state.lua
-- The states of jobs and nothing else of them: what many who wait for an end look at again and again.
--@include jobs/read/state_letters
return table.concat(state_letters(ARGV))
