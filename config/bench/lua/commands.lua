for i = 1, 600 do
  local count = tonumber(redis.call('HGET', KEYS[1], 'field:' .. i % 10)) or 0
  redis.call('HSET', KEYS[1], 'field:' .. i % 10, count + 1)
end
return redis.call('HGETALL', KEYS[1])
