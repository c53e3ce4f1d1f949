-- Finds the jobs that claims have parked (moved to `Key.parked`) because the worker had no handler for them. They are
-- grouped under a label, a name that stands for their type. The members of a group start with the same digest. A queue
-- enters keyed mode when it is fair, or when its concurrency keys have rate limits, overrides or pauses.
--@include limits/type_label

-- The digests of all groups of jobs that are parked under a type start with this prefix (see parked_member.lua).
local function label_prefix(job_type)
  return Digest.short(redis.sha1hex(type_label(job_type)))
end

-- In keyed mode, `Meta.TYPE_LABELS` lists the job types that have parked jobs, so that no call scans all keys to find
-- them. A line is `<digest of the group that was restored last, or empty><+ if the next claim skips the type> <type>`.
local function parse_labels(text)
  local labels = {}
  for last_digest, skip_mark, job_type in string.gmatch(text, '(%x*)(%+?) ([^\n]*)\n') do
    labels[#labels + 1] = {
      last_digest = last_digest,
      is_skipped_next = skip_mark == '+',
      type = job_type,
      prefix = label_prefix(job_type),
    }
  end
  return labels
end

-- Returns the first job that is parked under a label, after the group with the digest `last_digest` if that is given.
local function first_parked_under(label, last_digest)
  local range_start = last_digest and '(' .. last_digest .. SortsAfter.DIGITS or '[' .. label.prefix
  return redis.call('ZRANGEBYLEX', Key.parked, range_start, '(' .. label.prefix .. SortsAfter.HEX, 'LIMIT', 0, 1)[1]
end
