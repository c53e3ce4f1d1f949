-- Refuses records that cannot be, before anything is written. As `Shelves.record` takes them.
local function check_records(from, count)
  for at = from, from + count * 3 - 1, 3 do
    if not (ARGV[at + 2] and string.find(ARGV[at], '^%d%d?%d?%d?%d?%d?$') and string.find(ARGV[at + 1], '^%d*$')) then
      error({ err = 'HOLDFAST_ARGUMENTS a record of a step' })
    end
  end
end
