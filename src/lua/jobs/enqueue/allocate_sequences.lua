-- Takes numbers for the new jobs `ids`, behind `sequence`. Its marks say whether there is a `gate`, and whether the feed hears of them by `tell_stored`.
local sequence, gate, tell_stored = redis.call('HINCRBY', meta, 'sequence', #ids) - #ids, nil, nil
local is_told = sequence >= MOVES_TOLD
if is_told then sequence = sequence - MOVES_TOLD end
if sequence >= GATED then sequence, gate = sequence - GATED, open_gate(#ids) end
if sequence < 0 or sequence + #ids > SEQUENCE_MAX then
  redis.call('HINCRBY', meta, 'sequence', -#ids)
  return redis.error_reply('HOLDFAST_DAMAGED the sequence of the lane')
end
if is_told then
--@include lib/never
--@include streams/feed_writer
  tell_stored = fed.has_moves and function(letters)
    for index, letter in ipairs(letters) do
      local state = letter == 'q' and 'Q' or letter == 's' and (specs[index].run_at == NEVER and 'H' or 'S')
      if state then fed.tell(ids[index], state, 0, '') end
    end
    fed.write()
  end
end
