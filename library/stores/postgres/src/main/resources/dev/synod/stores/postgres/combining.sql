-- Cheaper functions for the two writes of an idempotent request: the put of a key that has no
-- entry, and the put by its owner. Run this script after the one that creates synod_entry. The
-- store works without it.
--
-- The answer to a put is a byte string, because each further column of a result costs the server
-- time in every call:
--   8 bytes  applied: the new revision
--   longer   refused: the entry, see synod_refusal
--   null     nothing was written, and synod_apply has to decide

-- The entry that keeps a put from creating a key. It leaves two cases to synod_apply, whose caller
-- waits for the standby: a repeated put, and the first answer in a session.
create or replace function synod_refusal(op_key bytea, op_nonce_high bigint, op_nonce_low bigint)
returns bytea language plpgsql volatile as $$
declare
  seen record;
begin
  if current_setting('synchronous_standby_names') <> ''
      and current_setting('synchronous_commit') in ('on', 'remote_apply')
      and current_setting('synod.replicated', true) is distinct from 'on' then
    return null;
  end if;
  select * into seen from synod_entry e where e.entry_key = op_key;
  if not found or (seen.nonce_high = op_nonce_high and seen.nonce_low = op_nonce_low) then
    return null;
  end if;
  return int8send(seen.revision) || int8send(seen.nonce_high) || int8send(seen.nonce_low)
    || boolsend(seen.released) || int8send(seen.lease_end) || int8send(seen.retention)
    || int8send(synod_now()) || seen.entry_value;
end $$;

-- Puts a key that has no entry.
create or replace function synod_create(
  op_key bytea, op_nonce_high bigint, op_nonce_low bigint,
  op_value bytea, op_lease bigint, op_retention bigint, hinting boolean)
returns bytea language plpgsql volatile as $$
declare
  stamp bigint := synod_now();
  floor_revision bigint;
begin
  insert into synod_entry values (op_key, op_value, stamp,
      op_nonce_high, op_nonce_low, false, stamp + op_lease, op_retention)
    on conflict do nothing;
  if not found then
    return synod_refusal(op_key, op_nonce_high, op_nonce_low);
  end if;
  -- Read the floor after the insert: the new row keeps other clients from writing and deleting a
  -- later revision of this key.
  select f.revision into strict floor_revision from synod_floor f;
  if stamp <= floor_revision then
    stamp := floor_revision + 1;
    update synod_entry e set revision = stamp where e.entry_key = op_key;
  end if;
  if hinting then
    perform pg_notify('synod_entry', encode(op_key, 'hex'));
  end if;
  return int8send(stamp);
end $$;

-- Applies the independent puts of different keys, and returns the answer to each. The first ones
-- create their keys, and the others are by the owners that the last three arrays name.
--
-- Each of the two statements writes in the order of the keys, and the update never waits for an
-- inserted row, so calls do not deadlock. If a row stays locked, the call writes nothing, and only
-- the put of that key has to wait when it is sent again. The plans are pinned, because they are
-- often made while the table is empty.
create or replace function synod_combine(
  creations integer, op_keys bytea[], op_nonces_high bigint[], op_nonces_low bigint[],
  op_values bytea[], op_leases bigint[], op_retentions bigint[],
  owners_revision bigint[], owners_high bigint[], owners_low bigint[], hinting boolean)
returns bytea[] language plpgsql volatile
set lock_timeout = '5ms' set plan_cache_mode = force_generic_plan
set enable_seqscan = off set enable_bitmapscan = off as $$
declare
  stamp bigint := synod_now();
  puts integer := cardinality(op_keys);
  created integer := 0;
  replaced integer := 0;
  written boolean;
  answers bytea[] := array_fill(int8send(stamp), array[puts]);
begin
  if creations > 0 then
    insert into synod_entry
      select op_keys[i], op_values[i], stamp, op_nonces_high[i], op_nonces_low[i], false,
        stamp + op_leases[i], op_retentions[i]
      from (select generate_series(1, creations) as i) numbers
      on conflict do nothing;
    get diagnostics created = row_count;
  end if;
  if creations < puts then
    -- Without a join, and with "is true", the primary key is the only index that applies.
    update synod_entry e set
        entry_value = op_values[array_position(op_keys, e.entry_key)],
        revision = stamp,
        nonce_high = op_nonces_high[array_position(op_keys, e.entry_key)],
        nonce_low = op_nonces_low[array_position(op_keys, e.entry_key)],
        lease_end = stamp + op_leases[array_position(op_keys, e.entry_key)],
        retention = op_retentions[array_position(op_keys, e.entry_key)]
      where e.entry_key = any(op_keys[creations + 1:])
        and e.revision = owners_revision[array_position(op_keys, e.entry_key)]
        and e.nonce_high = owners_high[array_position(op_keys, e.entry_key)]
        and e.nonce_low = owners_low[array_position(op_keys, e.entry_key)]
        and (not e.released and e.lease_end > stamp and e.revision < stamp) is true;
    get diagnostics replaced = row_count;
  end if;
  -- The floor is read last, as in synod_create. It is rarely ahead of the clock.
  perform from synod_floor f where f.id = 0 and f.revision < stamp;
  if not found then
    raise sqlstate 'SYNRB';
  end if;
  if created + replaced < puts or hinting then
    for i in 1 .. puts loop
      written := false;
      if created + replaced > 0 then
        written := exists (select from synod_entry e where e.entry_key = op_keys[i]
          and e.revision = stamp
          and e.nonce_high = op_nonces_high[i] and e.nonce_low = op_nonces_low[i]);
      end if;
      if not written then
        answers[i] := case when i <= creations
          then synod_refusal(op_keys[i], op_nonces_high[i], op_nonces_low[i]) end;
      elsif hinting then
        perform pg_notify('synod_entry', encode(op_keys[i], 'hex'));
      end if;
    end loop;
  end if;
  return answers;
exception when lock_not_available or sqlstate 'SYNRB' then
  return array_fill(null::bytea, array[puts]);
end $$;
