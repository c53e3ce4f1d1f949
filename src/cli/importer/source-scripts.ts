/**
 * Lua scripts that run on BullMQ's keys. BullMQ's own getters page by offset, which skips jobs when others are removed,
 * and some of them write. Its `remove` scans the whole wait list for each job, and also removes completed jobs.
 * Its `getJob` loads every field of a job, however large.
 */

/** Ends a page of ids and positions early if the ids are long. A custom id can have any length. */
const LIMIT_PAGE = `
local bytes = 0
for index = 1, #page, 2 do
  bytes = bytes + #page[index]
  if bytes > 262144 then return { unpack(page, 1, index + 1) } end
end
return page`

/**
 * Reads a list, oldest first, after the entry ARGV[2] that was at position ARGV[3] from the tail. If that entry is gone,
 * a worker has taken it and all older entries, so reading restarts at the tail. ARGV[1] is the page size.
 * Returns the id and position of each entry.
 */
export const LIST_PAGE = `
local skip = tonumber(ARGV[3])
if skip > 0 and redis.call('LINDEX', KEYS[1], -skip) ~= ARGV[2] then
  local index = redis.call('LPOS', KEYS[1], ARGV[2], 'RANK', -1)
  skip = index and redis.call('LLEN', KEYS[1]) - index or 0
end
local ids = redis.call('LRANGE', KEYS[1], -skip - tonumber(ARGV[1]), -skip - 1)
local page = {}
for offset = 1, #ids do
  page[#page + 1] = ids[#ids - offset + 1]
  page[#page + 1] = tostring(skip + offset)
end
${LIMIT_PAGE}`

/**
 * Reads a sorted set after the member ARGV[2] with the score ARGV[3], or from that score if the member is gone.
 * ARGV[1] is the page size. Returns the id and score of each member.
 */
export const SORTED_SET_PAGE = `
local start = 0
if ARGV[2] ~= '' then
  local isUnchanged = tonumber(redis.call('ZSCORE', KEYS[1], ARGV[2])) == tonumber(ARGV[3])
  start = isUnchanged and redis.call('ZRANK', KEYS[1], ARGV[2]) + 1
    or redis.call('ZCOUNT', KEYS[1], '-inf', '(' .. ARGV[3])
end
local page = redis.call('ZRANGE', KEYS[1], start, start + tonumber(ARGV[1]) - 1, 'WITHSCORES')
${LIMIT_PAGE}`

/**
 * Returns a `JobSummary` for each id in ARGV. KEYS[1] is the queue's key prefix. The id of a repeatable job's pending job
 * always ends with the score of the repeatable job, but its middle part differs between releases and hash settings.
 */
export const JOB_SUMMARIES = `
local summaries = {}
for index, id in ipairs(ARGV) do
  local key = KEYS[1] .. id
  local function bytes(field) return redis.call('HSTRLEN', key, field) end
  local name, repeat_key, finished_at = unpack(redis.call('HMGET', key, 'name', 'rjk', 'finishedOn'))
  local next_at = repeat_key and not finished_at and redis.call('ZSCORE', KEYS[1] .. 'repeat', repeat_key)
  local flow_keys = { key .. ':dependencies', key .. ':processed', key .. ':failed', key .. ':unsuccessful' }
  summaries[index] = {
    name and string.sub(name, 1, 1024),
    bytes('data'),
    bytes('name') + bytes('opts'),
    bytes('failedReason') + bytes('stacktrace'),
    bytes('parentKey') + redis.call('EXISTS', unpack(flow_keys)),
    next_at and string.sub(id, -#next_at - 1) == ':' .. next_at and repeat_key,
  }
end
return summaries`

/**
 * Returns the fields of the jobs ARGV[2..], and the start of their last error if ARGV[1] is 'failed'. Holdfast stores
 * less of an error than this script returns. KEYS[1] is the queue's key prefix.
 */
export const READ_JOBS = `
local jobs = {}
for index = 2, #ARGV do
  local key = KEYS[1] .. ARGV[index]
  local job = redis.call('HMGET', key, 'name', 'data', 'opts', 'priority', 'attemptsMade', 'atm', 'timestamp')
  if ARGV[1] == 'failed' then
    local is_json, stacks = pcall(cjson.decode, redis.call('HGET', key, 'stacktrace') or '[]')
    local stack = is_json and type(stacks) == 'table' and stacks[#stacks]
    job[8] = string.sub(redis.call('HGET', key, 'failedReason') or '', 1, 4096)
    job[9] = type(stack) == 'string' and string.sub(stack, 1, 8192) or ''
  end
  jobs[index - 1] = redis.call('EXISTS', key) == 1 and job
end
return jobs`

/** KEYS[1] is the queue's key prefix. The function returns false for a job that a worker has taken. */
const REMOVE_JOB = `
local base = KEYS[1]
local function remove_job(id, is_failed)
  local is_removed
  if is_failed then
    is_removed = redis.call('ZREM', base .. 'failed', id) > 0
  else
    is_removed = redis.call('ZREM', base .. 'delayed', id) > 0 or redis.call('ZREM', base .. 'prioritized', id) > 0
      or redis.call('LREM', base .. 'paused', -1, id) > 0 or redis.call('LREM', base .. 'wait', -1, id) > 0
  end
  if not is_removed then return false end
  local deduplication_id = redis.call('HGET', base .. id, 'deid')
  if deduplication_id and redis.call('GET', base .. 'de:' .. deduplication_id) == id then
    redis.call('DEL', base .. 'de:' .. deduplication_id)
  end
  redis.call('DEL', base .. id, base .. id .. ':logs')
  return true
end`

/** Removes the jobs ARGV[2..], which are failed if ARGV[1] is 'failed'. Returns the ids that it could not remove. */
export const REMOVE_JOBS = `${REMOVE_JOB}
local taken = {}
for index = 2, #ARGV do
  if not remove_job(ARGV[index], ARGV[1] == 'failed') then taken[#taken + 1] = ARGV[index] end
end
return taken`

/** Removes the repeatable job ARGV[1], and its pending job ARGV[2] unless that id is empty. */
export const REMOVE_REPEATABLE = `${REMOVE_JOB}
if ARGV[2] ~= '' then remove_job(ARGV[2], false) end
redis.call('ZREM', base .. 'repeat', ARGV[1])
redis.call('DEL', base .. 'repeat:' .. ARGV[1])`
