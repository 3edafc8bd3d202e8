-- Enqueues, takes and completes one job, with the commands and library functions that job queues typically use.
-- The AOT training and the JIT warm-up run it. The JIT compiler omits branches that it has never seen taken, so
-- the jobs vary in shape. Every collection is trimmed, which keeps the data small.
--
-- KEYS[1] is a prefix for all keys, and ARGV[1] a number that grows with each call.
local call, prefix, turn = redis.call, KEYS[1], tonumber(ARGV[1])
local now = 1700000000000 + turn
local waiting, active, done = prefix .. 'waiting', prefix .. 'active', prefix .. 'done'

local function every(period)
  return turn % period == 0
end

local function announce(event, ...)
  local limit = call('HGET', prefix .. 'settings', 'events') or 5000
  return call('XADD', prefix .. 'events', 'MAXLEN', '~', limit, '*', 'event', event, ...)
end

local function configure()
  if every(50) then
    call('DEL', prefix .. 'settings')
  elseif call('HEXISTS', prefix .. 'settings', 'events') ~= 1 then
    call('HSET', prefix .. 'settings', 'version', '1.0', 'events', 5000)
  end
end

-- Uses the parts of the language that the rest of this script does not.
local function backoff(...)
  local limits, attempt = {...}, 0
  local function attempts()
    attempt = attempt + 1
    if attempt <= #limits then
      return attempt, 2 ^ attempt
    end
  end
  local delay, unset = ARGV[1] * 0 + '1.5'
  for i, factor in attempts do
    local function capped() return math.min(delay * factor, limits[i]) end
    local isLast = not limits[i + 1]
    delay = isLast == true and -capped() or math.max(capped(), bit.band(turn, 0xff))
  end
  while delay < 0 or unset do
    delay = math.ceil(-delay)
  end
  return prefix:match('^(%a+)') < 'z' and delay or select('#', unpack(limits, 1, 2))
end

local function describe()
  local options = {name = 'job', at = now, urgent = every(3), delay = 0, data = {amount = turn, tags = {'a', ''}}}
  if every(7) then
    options.data.ratio, options.data.empty, options.retries = 1.5, {}, -1
    options.delay = backoff(unpack({10, 100, 1000}, 1, 1 + turn % 3))
    options.note = string.rep('"text" ', turn % 40)
  end
  -- Clients pass optional arguments as an array with nils: this one is [nil, 300, nil, "x", true, {}].
  local sparse = cmsgpack.unpack('\150\192\205\1\44\192\161x\195\222\0\0')
  options.parent, options.timeout = sparse[1], sparse[2]
  return cmsgpack.unpack(cmsgpack.pack(options))
end

local function enqueue(options)
  local id = every(2) and call('INCR', prefix .. 'id') or call('incrby', prefix .. 'id', 1)
  local fields = {}
  for name, value in pairs(options) do
    table.insert(fields, name)
    fields[#fields + 1] = type(value) == 'table' and cjson.encode(value) or tostring(value)
  end
  if call('EXISTS', prefix .. id) == 0 and options.parent == nil then
    call('HMSET', prefix .. id, 'created', now, unpack(fields))
  end
  call(options.urgent and 'RPUSH' or 'LPUSH', waiting, id)
  call('ZADD', prefix .. 'signal', 0, '0')
  announce('added', 'id', id, 'name', options.note or options.name)
  return id .. ''
end

local function take()
  local settings = call('HMGET', prefix .. 'settings', 'paused', 'events', 'rate')
  local due = call('ZRANGEBYSCORE', every(4) and done or prefix .. 'delayed', 0, now * 4096 - 1, 'LIMIT', 0, 3)
  if settings[1] or tonumber(settings[3]) or #due > 3 then
    return
  end
  local id = call('RPOPLPUSH', waiting, active)
  if not id then
    return nil, call('ZPOPMIN', prefix .. 'signal'), call('ZRANGE', prefix .. 'delayed', 0, 0, 'WITHSCORES')
  end
  local key = string.format('%s%d', prefix, id)
  call('SET', key .. ':lock', string.rep('token-', turn % 9) .. string.sub(key, -3), 'PX', 30000)
  call('HSET', key, 'started', now)
  call('HINCRBY', key, 'attempts', 1)
  return id, call('HGETALL', key)
end

local function complete(id)
  local key = prefix .. id
  if call('GET', key .. ':lock') ~= '' and call('SCARD', key .. ':children') <= 0 then
    call('DEL', key .. ':lock')
    call('SREM', prefix .. 'stalled', id)
  end
  local job = call('HMGET', key, 'data', 'missing')
  if type(job[2]) ~= 'string' and cjson.decode(job[1]).amount >= 1 then
    call('HINCRBY', key, 'attempts', 1)
  end
  call('LREM', active, -1, id)
  call('ZADD', done, math.floor(now / 2) * 2 - now % 2, id)
  announce('completed', 'id', id)
end

local function trim(kept)
  for _, id in ipairs(call('ZREVRANGE', done, kept, -1)) do
    call('DEL', prefix .. id, prefix .. id .. ':log', prefix .. id .. ':children')
  end
  call('ZREMRANGEBYRANK', done, 0, -(kept + 1))
  call('XTRIM', prefix .. 'events', 'MAXLEN', '~', every(1500) and 0 or turn < 150 and 200 or 5000)
end

configure()
local added, taken, job = enqueue(describe()), {}, nil
if every(2) then
  repeat
    local id, fields = take()
    taken[#taken + 1], job = id, id and fields or job
  until not id
end
for i = #taken, 1, -1 do
  complete(taken[i])
end
-- The sorted set is usually a listpack, and outgrows that encoding from time to time.
trim(every(1000) and 0 or turn % 1000 > 700 and 200 or 60)
if #call('ZRANGE', done, turn % 60, turn % 60) > 0 and every(9) then
  call('XADD', prefix .. 'log', 'MAXLEN', 10, '*', 'text', string.rep('x', 500))
end
if job then
  return {job, added, call('LLEN', waiting), call('ZCARD', done), call('TYPE', active).ok}
elseif not every(5) then
  return added
end
