--@include lib/batch
-- What changes shelves (shelf.lua), made by the first call: where jobs have no steps nobody pays for it.
local Shelves = nil

local function shelves()
  if Shelves then return Shelves end
  Shelves = {}
--@include lib/now
--@include steps/checkpoint_header
--@include steps/delete_checkpoints
--@include steps/write_checkpoints
  return Shelves
end
