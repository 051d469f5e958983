-- Applies one operation, with the rules of apply.lua. This is the hot path, so it defines no
-- functions and avoids tables: each costs as much as a command. For a new put or release it returns
-- only the revision, since the client knows the rest; otherwise it answers as apply.lua does. The
-- operation has eight arguments: key, nonce, guard, the guard's expected value, mutation, lease,
-- retention, value.
local call = redis.call
local states, values, due, old = KEYS[1], KEYS[2], KEYS[4], KEYS[5]
local key, nonce, guard, mutation = ARGV[3], ARGV[4], ARGV[5], ARGV[7]

local time = call('TIME')
local instant = time[1] .. string.sub('00000' .. time[2], -6)
local now = tonumber(instant)

local state = call('HGET', states, key)
local revision, owner, kind, since, lease, retention = '0', nil, nil, nil, nil, nil
local ends, bound, held = nil, nil, false
if state then
  revision, owner, kind, since, lease, retention =
    string.match(state, '^(%d+) (%x+) ([evr]) (%d+) (%d+) (%d+)$')
  if not revision then
    error('no state of an entry: ' .. state)
  end
  ends = since + lease
  held = kind ~= 'r' and now < ends
  bound = retention + (held and tonumber(retention) >= tonumber(lease) and since or ends)
end

local repeated = owner == nonce
  and ((mutation == 'put' and kind ~= 'r') or (mutation == 'release' and kind == 'r'))
local applied = repeated
if repeated then
  -- A repeated operation counts as applied, without a test of its guard.
elseif guard == 'free' then
  applied = not held
elseif guard == 'owner' then
  applied = held and revision .. ' ' .. owner == ARGV[6]
else
  applied = revision == ARGV[6]
end

if applied and not repeated and mutation ~= 'renew' then
  local last = tonumber(state and revision or call('GET', KEYS[6]) or '0')
  local fresh, token = now, instant
  if last >= now then
    fresh = last + 1
    token = string.format('%.0f', fresh)
  end
  if mutation == 'put' then
    local length, kept, value = tonumber(ARGV[8]), tonumber(ARGV[9]), ARGV[10]
    -- A put starts with HSET, which a server that is out of memory refuses.
    call('HSET', states, key, token .. ' ' .. nonce .. (value == '' and ' e ' or ' v ')
      .. instant .. ' ' .. ARGV[8] .. ' ' .. ARGV[9])
    if value ~= '' then
      call('HSET', values, key, value)
    elseif kind == 'v' then
      call('HDEL', values, key)
    end
    call('ZADD', due, now + length, key)
    local least = now + kept + (kept >= length and 0 or length)
    if not state then
      call('ZADD', KEYS[3], 0, key)
    end
    if not state or least < bound then
      call('ZADD', old, least, key)
    end
  else
    -- A release starts with ZREM, which a server that is out of memory accepts.
    call('ZREM', due, key)
    if kind == 'v' then
      call('HDEL', values, key)
    end
    call('HSET', states, key,
      token .. ' ' .. nonce .. ' r ' .. instant .. ' 0 ' .. retention)
    if now + retention < bound then
      call('ZADD', old, now + retention, key)
    end
  end
  redis.pcall('PUBLISH', ARGV[1], key)
  return fresh
end

-- The slow path, for refused and repeated operations and renewals. The empty write fails on a
-- read-only server, whose data may be stale.
call('HDEL', states, '')
if not applied and not state then
  return { 0, 0, false }
end
if applied and not repeated then
  if ends < now + ARGV[8] then
    ends, since, lease = now + ARGV[8], instant, ARGV[8]
  end
  call('HSET', states, key,
    table.concat({ revision, owner, kind, since, lease, retention }, ' '))
  call('ZADD', due, ends, key)
  local least = retention + (tonumber(retention) >= tonumber(lease) and since or ends)
  if least < bound then
    call('ZADD', old, least, key)
  end
elseif applied and ARGV[2] == '1' then
  -- WAIT covers only the writes of this connection, so write the unchanged state again.
  call('HSET', states, key, state)
end
local entry = {
  key, revision, owner, kind, string.format('%.0f', held and ends - now or 0),
  kind == 'v' and call('HGET', values, key) or ''
}
return applied and { 1, { entry } } or { 0, 0, entry }
