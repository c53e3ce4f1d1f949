--@include batch
-- What changes shelves (shelf.lua), made by the first call: where jobs have no steps nobody pays for it.
local Shelves = nil

local function shelves()
  if Shelves then return Shelves end
  Shelves = {}
--@include now
--@include shelf
--@include shelf_drop
--@include shelf_write
  return Shelves
end
