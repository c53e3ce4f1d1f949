--@include limits/type_label
-- The digests of all groups of jobs that are parked under a type start with this prefix (see parked_member.lua).
local function label_prefix(type_)
  return string.sub(redis.sha1hex(label_of(type_)), 1, 20)
end

-- In keyed mode, `labels` in `meta` lists the job types that have parked jobs, so that no call scans all keys to find
-- them. A line is `<digest of the group that was restored last, or empty><+ if the next claim skips the type> <type>`.
local function parse_labels(text)
  local labels = {}
  for after, mark, type_ in string.gmatch(text, '(%x*)(%+?) ([^\n]*)\n') do
    labels[#labels + 1] = { after = after, is_resting = mark == '+', type = type_, prefix = label_prefix(type_) }
  end
  return labels
end

-- Returns the first job that is parked under a label, after the group with the digest `after` if that is given.
local function first_under(label, after)
  return redis.call('ZRANGEBYLEX', parked, after and '(' .. after .. ':' or '[' .. label.prefix, '(' .. label.prefix .. 'g', 'LIMIT', 0, 1)[1]
end
