-- Rejects invalid checkpoint arguments before any write. See `Checkpoints.record` for their format.
local function check_checkpoints(from, count)
  for at = from, from + count * 3 - 1, 3 do
    if not (ARGV[at + 2] and string.find(ARGV[at], '^%d%d?%d?%d?%d?%d?$') and string.find(ARGV[at + 1], '^%d*$')) then
      error({ err = 'HOLDFAST_ARGUMENTS invalid checkpoint' })
    end
  end
end
