-- Splits the deduplication rule from the front of a job's spec. `packRule` in backends/redis/deduplication/keys.ts
-- encodes it as `#<kind><ms> <max wait> <sender> <bytes> <field> `:
-- - kind: u unique, t throttle, d debounce, r debounce in a request that may be a resend.
-- - ms: the throttle period or the debounce wait.
-- - field: the key's field in `dedupe`.
local function split_rule(spec)
  local kind, ms, max_wait, sender, bytes, from = string.match(spec, '^#([utdr])(%d+) (%d*) (%w*) (%d+) ()')
  if not kind then return nil, spec end
  local rule = {
    kind = kind == 'r' and 'd' or kind, may_be_resent = kind == 'r', ms = ms, max_wait = max_wait, sender = sender,
    field = string.sub(spec, from, from + bytes - 1),
  }
  return rule, string.sub(spec, from + bytes + 1)
end
