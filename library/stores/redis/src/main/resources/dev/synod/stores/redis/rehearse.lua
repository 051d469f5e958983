-- Tries each kind of write that the other scripts make, under the empty key, which no entry has. So
-- a missing permission, or a Redis key of the wrong type, is detected when the store is opened.
for _, key in ipairs(KEYS) do
  -- Skips the check if the user may not call TTL. The store itself never sets an expiration.
  local left = redis.pcall('TTL', key)
  if type(left) == 'number' and left >= 0 then
    return redis.error_reply('EXPIRING ' .. key .. ' has an expiration, expected none: with it'
      .. ' held entries would be forgotten')
  end
end
redis.call('HDEL', states, '')
redis.call('HSET', values, '', '')
redis.call('HDEL', values, '')
redis.call('HGET', states, '')
for _, sorted in ipairs({ index, due, old }) do
  redis.call('ZADD', sorted, 0, '')
  redis.call('ZREM', sorted, '')
end
redis.call('ZRANGEBYLEX', index, '-', '+', 'LIMIT', 0, 1)
redis.call('ZRANGEBYSCORE', old, '-inf', '-inf', 'LIMIT', 0, 1)
redis.call('ZRANGE', due, 0, 0)
redis.call('SET', floor, redis.call('GET', floor) or '0')
return redis.call('PUBLISH', ARGV[1], '')
