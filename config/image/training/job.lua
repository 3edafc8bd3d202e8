-- Enqueues, takes and completes one job, with the commands and library functions that job queues typically use.
local prefix, now = KEYS[1], 1700000000000 + tonumber(ARGV[1])

local function announce(event, ...)
  redis.call('XADD', prefix .. 'events', 'MAXLEN', '~', 100, '*', 'event', event, ...)
end

local function enqueue(options)
  local id = redis.call('INCRBY', prefix .. 'id', 1)
  local fields = {}
  for name, value in pairs(options) do
    table.insert(fields, name)
    fields[#fields + 1] = type(value) == 'table' and cjson.encode(value) or tostring(value)
  end
  redis.call('HMSET', prefix .. id, unpack(fields))
  redis.call('LPUSH', prefix .. 'waiting', id)
  announce('added', 'id', id)
end

local function complete(id)
  local key = string.format('%s%d', prefix, id)
  redis.call('SET', key .. ':lock', string.sub(key, -3), 'PX', 30000)
  local job = redis.call('HMGET', key, 'data', 'missing')
  if not job[2] and redis.call('EXISTS', key) == 1 and cjson.decode(job[1]).amount >= 1 then
    redis.call('HINCRBY', key, 'attempts', 1)
  end
  redis.call('LREM', prefix .. 'active', -1, id)
  redis.call('ZADD', prefix .. 'done', math.floor(now / 2) * 2 - now % 2, id)
  redis.call('DEL', key .. ':lock')
  announce('completed', 'id', id)
  return redis.call('HGETALL', key)
end

enqueue(cmsgpack.unpack(cmsgpack.pack({name = 'job', at = now, urgent = true, data = {amount = 1.5, tags = {'a'}}})))
local job = complete(redis.call('RPOPLPUSH', prefix .. 'waiting', prefix .. 'active'))
for _, id in ipairs(redis.call('ZRANGEBYSCORE', prefix .. 'done', 0, now - 10, 'LIMIT', 0, 10)) do
  redis.call('ZREM', prefix .. 'done', id)
  redis.call('DEL', prefix .. id)
end
return {job, redis.call('LLEN', prefix .. 'waiting')}
