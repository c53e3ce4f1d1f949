-- Deletes checkpoints and signals. `stepped` holds the id of every job that has some, scored by the time at which
-- maintenance checks that the job still exists. Orphans are possible: a release without steps deletes only the job, and
-- a process can die between storing a replay's checkpoints and enqueuing the replay.
local next_check = string.format('%.0f', now + 24 * 3600 * 1000)
-- The approximate number of fields that one script deletes. 200 jobs can have two million fields, and Redis is blocked
-- meanwhile. Maintenance deletes the rest.
local deletions_left = 20000
--@include live-output/write_output

local function delete_job_checkpoints(header)
  local id_suffix, fields, digest_fields = ' ' .. header.id, { 'h ' .. header.id }, {}
  for number = 1, header.last do
    fields[number + 1] = 'r' .. number .. id_suffix
  end
  for number in string.gmatch(header.unconsumed, '%d+') do
    fields[#fields + 1] = 's' .. number .. id_suffix
  end
  for number = 1, header.signalled do
    digest_fields[number] = 'n' .. number .. id_suffix
  end
  for number, digest in ipairs(read('HMGET', steps, digest_fields)) do
    if digest then add(fields, digest_fields[number], 'k' .. digest .. id_suffix) end
  end
  write('HDEL', steps, fields)
  redis.call('ZREM', stepped, header.id)
  deletions_left = deletions_left - #fields
end

-- Deletes the checkpoints and live output of these jobs. Once `deletions_left` is used up, it only marks them as
-- deleted, for `sweep`.
function Checkpoints.drop(ids)
  local fields = {}
  for index, id in ipairs(ids) do
    fields[index * 2 - 1], fields[index * 2] = 'h ' .. id, 'o ' .. id
  end
  local texts = read('HMGET', steps, fields)
  for index, id in ipairs(ids) do
    local header_text, output_header_text = texts[index * 2 - 1], texts[index * 2]
    local header = header_text and parse_checkpoint_header(id, header_text)
    if header and deletions_left > 0 then
      delete_job_checkpoints(header)
    elseif header and not header.is_deleted then
      redis.call('HSET', steps, 'h ' .. id, '-' .. header_text)
      redis.call('ZADD', stepped, 0, header.id)
    end
    if output_header_text then delete_output('o ' .. id, id, output_header_text) end
  end
end

-- Deletes the data behind a member of `stepped` if its job no longer exists. Returns whether the job exists. A member
-- is a job id, or the name of a live output header. Job ids contain no spaces.
local function sweep_member(member)
  local output_prefix, id = string.match(member, '^([od])%d* (.*)$')
  if output_prefix then
    if output_prefix == 'o' and redis.call('HEXISTS', defs, id) == 1 then return true end
    delete_output(member, id, redis.call('HGET', steps, member))
    return false
  end
  local header = parse_checkpoint_header(member, redis.call('HGET', steps, 'h ' .. member))
  if not header.is_deleted and redis.call('HEXISTS', defs, member) == 1 then return true end
  delete_job_checkpoints(header)
  return false
end

-- Deletes the checkpoints and live output of jobs that no longer exist. Returns whether there may be more.
function Checkpoints.sweep()
  local SCAN_MAX = 500
  local due_members, next_checks = redis.call('ZRANGEBYSCORE', stepped, '-inf', now, 'LIMIT', 0, SCAN_MAX), {}
  for _, member in ipairs(due_members) do
    if deletions_left <= 0 then break end
    if sweep_member(member) then add(next_checks, next_check, member) end
  end
  write('ZADD', stepped, next_checks)
  return deletions_left <= 0 or #due_members == SCAN_MAX
end
