--@include lib/batch
-- The checkpoint store (see checkpoint_header.lua). It is built on first use, so jobs without steps do not pay for it.
local Checkpoints = nil

local function checkpoint_store()
  if Checkpoints then return Checkpoints end
  Checkpoints = {}
--@include lib/now
--@include steps/checkpoint_header
--@include steps/delete_checkpoints
--@include steps/write_checkpoints
  return Checkpoints
end
