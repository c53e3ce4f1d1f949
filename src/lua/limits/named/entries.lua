-- The entries of a named limit's waiting list. backends/shared/limit-entries.ts describes them.

local ROUND_MAX = 9999999999999

local function prefix_of(section, group, rank)
  return string.format('%s %.0f %010.0f %013.0f %013.0f', section, group, rank[1], rank[2], rank[3])
end

local function of(section, ticket, job)
  local numbers = string.format(' %.0f %.0f %.0f ', ticket.cost, ticket.flow, ticket.epoch)
  return prefix_of(section, ticket.group, ticket.rank) .. numbers .. job
end

local function of_round(flow, round)
  return string.format('f %.0f %013.0f', flow, ROUND_MAX - round)
end

-- Returns the ticket and the job.
local function parse(entry)
  local words = { string.match(entry, '^. (%d+) (%d+) (%d+) (%d+) (%d+) (%d+) (%d+) (.*)$') }
  for index = 1, 7 do
    words[index] = tonumber(words[index])
  end
  local rank = { words[2], words[3], words[4] }
  return { group = words[1], rank = rank, cost = words[5], flow = words[6], epoch = words[7] }, words[8]
end

local function between(from, to, limit)
  return redis.call('ZRANGEBYLEX', Key.limit_waiters, '[' .. from, '(' .. to, 'LIMIT', 0, limit)
end

local function range(section, group, from, limit)
  return between(prefix_of(section, group, from), string.format('%s %.0f!', section, group), limit)
end

-- Returns the last round of a flow, and at least `round`.
local function last_round(flow, round)
  local entry = between(of_round(flow, ROUND_MAX), of_round(flow, round), 1)[1]
  return entry and ROUND_MAX - tonumber(string.match(entry, '%d+$')) or round
end

local function add(entry)
  redis.call('ZADD', Key.limit_waiters, 0, entry)
end

-- Returns true if the entry existed.
local function remove(entry)
  return redis.call('ZREM', Key.limit_waiters, entry) == 1
end

return {
  of = of,
  of_round = of_round,
  parse = parse,
  range = range,
  last_round = last_round,
  add = add,
  remove = remove,
}
