-- Shared functions of the scripts. Instants are microseconds of the server's clock. Revisions are
-- sent and stored as text, since Lua formats numbers with only 14 digits by default.
local states, values, index, due, old, floor = unpack(KEYS)
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]

local function text(number)
  return string.format('%.0f', number)
end

-- An empty write. It fails on a read-only server, whose data may be stale.
local function demand_master()
  redis.call('HDEL', states, '')
end

-- Reads the state of an entry. Its kind is 'e' (empty value), 'v' (with a value) or 'r' (released).
local function load(key)
  local state = redis.call('HGET', states, key)
  if not state then
    return nil
  end
  local revision, nonce, kind, since, lease, retention =
    string.match(state, '^(%d+) (%x+) ([evr]) (%d+) (%d+) (%d+)$')
  if not revision then
    error('no state of an entry: ' .. state)
  end
  return {
    key = key,
    revision = revision,
    nonce = nonce,
    kind = kind,
    since = tonumber(since),
    lease = tonumber(lease),
    retention = tonumber(retention)
  }
end

local function ends(entry)
  return entry.since + entry.lease
end

local function held(entry)
  return entry.kind ~= 'r' and now < ends(entry)
end

-- A lower bound for the instant at which the entry may be deleted, even if it is released now. The
-- score in the set "old" is this bound or an earlier one, and clean-up corrects it when it is
-- reached, so most operations need not update that set. The lease of a held entry ends no later
-- than its bound.
local function bound(entry)
  if held(entry) and entry.retention >= entry.lease then
    return entry.since + entry.retention
  end
  return ends(entry) + entry.retention
end

-- The value is left out if the client has just sent it.
local function answer(entry, fresh)
  local left = held(entry) and ends(entry) - now or 0
  local value = not fresh
    and (entry.kind == 'v' and redis.call('HGET', values, entry.key) or '')
  return { entry.key, entry.revision, entry.nonce, entry.kind, text(left), value }
end

local function answers(keys)
  local found = {}
  for _, key in ipairs(keys) do
    local entry = load(key)
    if entry then
      found[#found + 1] = answer(entry)
    end
  end
  return found
end
