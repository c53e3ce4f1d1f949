-- Rejects invalid checkpoint arguments before any write. See `Checkpoints.record` for their format.
local function check_checkpoints(first_arg, count)
  for arg_index = first_arg, first_arg + count * 3 - 1, 3 do
    local number, consumed_signal, data = unpack(ARGV, arg_index, arg_index + 2)
    if not (data and string.find(number, '^%d%d?%d?%d?%d?%d?$') and string.find(consumed_signal, '^%d*$')) then
      error({ err = 'HOLDFAST_ARGUMENTS invalid checkpoint' })
    end
  end
end
