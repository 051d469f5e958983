-- The coordination store on PostgreSQL (14 or newer): tables, and the functions that operations
-- call. Instants and durations are microseconds of the server's clock. Can be run again at any
-- time.

create table if not exists synod_entry (
  entry_key bytea not null primary key, -- UTF-8: bytes sort as code points do
  entry_value bytea not null,
  revision bigint not null check (revision > 0),
  nonce_high bigint not null,
  nonce_low bigint not null,
  released boolean not null,
  lease_end bigint not null,
  retention bigint not null
) with (fillfactor = 70);
create index if not exists synod_entry_due on synod_entry (lease_end, entry_key) where not released;
create index if not exists synod_entry_forgettable on synod_entry ((lease_end + retention));

-- The floor, in a single row: an upper bound of the revisions of all deleted entries. New entries
-- get greater revisions.
create table if not exists synod_floor (
  id integer not null primary key check (id = 0),
  revision bigint not null
);
insert into synod_floor (id, revision) values (0, 0) on conflict do nothing;

-- Raises an error. synod_now calls it on a standby, whose data may be stale.
create or replace function synod_standby() returns bigint language plpgsql volatile as '
begin
  raise exception ''this server is a standby'' using errcode = ''read_only_sql_transaction'';
end ';

-- The server's clock. It is a single expression, so that PostgreSQL inlines it.
create or replace function synod_now() returns bigint language sql volatile as '
  select case when pg_is_in_recovery() then synod_standby()
    else (date_part(''epoch'', clock_timestamp()) * 1000000)::bigint end
';

-- Applies one operation. It reads the row without a lock, decides, and writes only if the row has
-- not changed; otherwise it reads again. Refused and repeated operations write nothing.
--   guard     0 absent or expired, 1 owner, 2 revision
--   mutation  0 put, 1 renew, 2 release
--   writing   false: only test whether the guard holds
--   hinting   whether to send the key to the channel synod_entry; in hexadecimal, since a database
--             whose encoding is not UTF-8 cannot represent every key
--   outcome   0 applied, 1 refused; the entry is null if there is none
create or replace function synod_apply(
  op_key bytea, op_nonce_high bigint, op_nonce_low bigint,
  op_guard integer, op_guard_revision bigint, op_guard_high bigint, op_guard_low bigint,
  op_mutation integer, op_value bytea, op_lease bigint, op_retention bigint,
  writing boolean, hinting boolean,
  out outcome integer, out now_micros bigint, out entry synod_entry)
language plpgsql volatile as '
declare
  seen synod_entry;
  there boolean;
  held boolean;
  written boolean;
  floor_revision bigint;
begin
  loop
    select * into seen from synod_entry e where e.entry_key = op_key;
    there := found;
    now_micros := synod_now();
    outcome := 0;
    entry := seen;
    if there and seen.nonce_high = op_nonce_high and seen.nonce_low = op_nonce_low
        and ((op_mutation = 0 and not seen.released) or (op_mutation = 2 and seen.released)) then
      return;
    end if;
    held := there and not seen.released and now_micros < seen.lease_end;
    if not (case op_guard
        when 0 then not held
        when 1 then held and seen.revision = op_guard_revision
          and seen.nonce_high = op_guard_high and seen.nonce_low = op_guard_low
        else op_guard_revision = coalesce(seen.revision, 0) end) then
      outcome := 1;
      return;
    end if;
    if not writing then
      return;
    end if;
    if not there then
      insert into synod_entry as e values (op_key, op_value,
          greatest((select f.revision + 1 from synod_floor f), now_micros),
          op_nonce_high, op_nonce_low, false, now_micros + op_lease, op_retention)
        on conflict do nothing returning e.* into entry;
      written := found;
      if written then
        -- Between the read of the floor and the insert, other clients may have written and released
        -- this key, and a clean-up may have deleted it. The inserted row now blocks them, so read
        -- the floor again and raise the revision above it.
        select f.revision into strict floor_revision from synod_floor f;
        if entry.revision <= floor_revision then
          update synod_entry e set revision = floor_revision + 1
            where e.entry_key = op_key returning e.* into entry;
        end if;
      end if;
    else
      update synod_entry e set
          entry_value = case op_mutation when 0 then op_value when 1 then e.entry_value else '''' end,
          revision = case op_mutation when 1 then e.revision else greatest(
            (select f.revision + 1 from synod_floor f), e.revision + 1, now_micros) end,
          nonce_high = case op_mutation when 1 then e.nonce_high else op_nonce_high end,
          nonce_low = case op_mutation when 1 then e.nonce_low else op_nonce_low end,
          released = op_mutation = 2,
          lease_end = case op_mutation when 0 then now_micros + op_lease
            when 1 then greatest(e.lease_end, now_micros + op_lease) else now_micros end,
          retention = case op_mutation when 0 then op_retention else e.retention end
        where e.entry_key = op_key and e.revision = seen.revision and e.lease_end = seen.lease_end
        returning e.* into entry;
      written := found;
    end if;
    if written then
      if hinting and op_mutation <> 1 then
        perform pg_notify(''synod_entry'', encode(op_key, ''hex''));
      end if;
      return;
    end if;
  end loop;
end ';

-- Claims a key that has no entry (guard 2) or no holder (guard 0), with the rules of synod_apply
-- and at half its cost. It returns the new revision, or the answer of synod_apply if the key is not
-- free.
create or replace function synod_claim(
  op_key bytea, op_nonce_high bigint, op_nonce_low bigint, op_guard integer,
  op_value bytea, op_lease bigint, op_retention bigint, hinting boolean,
  out written bigint, out outcome integer, out now_micros bigint, out entry synod_entry)
language plpgsql volatile as '
declare
  least_revision bigint;
  answer record;
begin
  now_micros := synod_now();
  if op_guard = 2 then
    insert into synod_entry values (op_key, op_value, now_micros,
        op_nonce_high, op_nonce_low, false, now_micros + op_lease, op_retention)
      on conflict do nothing;
    if found then
      written := now_micros;
      -- Read the floor after the insert: the new row keeps other clients from writing and deleting
      -- a later revision of this key.
      select f.revision + 1 into strict least_revision from synod_floor f;
      if written < least_revision then
        update synod_entry e set revision = least_revision where e.entry_key = op_key;
        written := least_revision;
      end if;
    end if;
  else
    update synod_entry e set
        entry_value = op_value,
        revision = greatest(
          (select f.revision + 1 from synod_floor f), e.revision + 1, now_micros),
        nonce_high = op_nonce_high,
        nonce_low = op_nonce_low,
        released = false,
        lease_end = now_micros + op_lease,
        retention = op_retention
      where e.entry_key = op_key and (e.released or e.lease_end <= now_micros)
        and not (e.nonce_high = op_nonce_high and e.nonce_low = op_nonce_low)
      returning e.revision into written;
  end if;
  if written is null then
    answer := synod_apply(op_key, op_nonce_high, op_nonce_low, op_guard, 0, 0, 0, 0, op_value,
      op_lease, op_retention, true, hinting);
    outcome := answer.outcome;
    now_micros := answer.now_micros;
    entry := answer.entry;
  elsif hinting then
    perform pg_notify(''synod_entry'', encode(op_key, ''hex''));
  end if;
end ';

-- Applies several operations, all or none. It writes in the order of the keys, to avoid deadlocks.
-- It returns one row for each operation, or one row for the first refused operation.
create or replace function synod_apply_all(
  op_keys bytea[], op_nonces_high bigint[], op_nonces_low bigint[],
  op_guards integer[], op_guard_revisions bigint[], op_guards_high bigint[], op_guards_low bigint[],
  op_mutations integer[], op_values bytea[], op_leases bigint[], op_retentions bigint[],
  hinting boolean)
returns table (op_index integer, outcome integer, now_micros bigint, entry synod_entry)
language plpgsql volatile as '
declare
  answer record;
  entries synod_entry[];
  nows bigint[];
  i integer;
begin
  <<again>>
  loop
    for i in 1 .. cardinality(op_keys) loop
      answer := synod_apply(op_keys[i], op_nonces_high[i], op_nonces_low[i], op_guards[i],
        op_guard_revisions[i], op_guards_high[i], op_guards_low[i], op_mutations[i], op_values[i],
        op_leases[i], op_retentions[i], false, false);
      if answer.outcome <> 0 then
        op_index := i;
        outcome := answer.outcome;
        now_micros := answer.now_micros;
        entry := answer.entry;
        return next;
        return;
      end if;
    end loop;
    begin
      for i in select n from generate_subscripts(op_keys, 1) n order by op_keys[n] loop
        answer := synod_apply(op_keys[i], op_nonces_high[i], op_nonces_low[i], op_guards[i],
          op_guard_revisions[i], op_guards_high[i], op_guards_low[i], op_mutations[i], op_values[i],
          op_leases[i], op_retentions[i], true, hinting);
        if answer.outcome <> 0 then
          raise exception ''another was faster'' using errcode = ''SYNOD'';
        end if;
        entries[i] := answer.entry;
        nows[i] := answer.now_micros;
      end loop;
    exception when sqlstate ''SYNOD'' then
      continue again;
    end;
    for i in 1 .. cardinality(op_keys) loop
      op_index := i;
      outcome := 0;
      now_micros := nows[i];
      entry := entries[i];
      return next;
    end loop;
    return;
  end loop;
end ';

-- Deletes entries whose retention is over, and raises the floor to their greatest revision. It
-- skips rows that other transactions have locked.
create or replace function synod_clean_up(most integer) returns integer
language plpgsql volatile as '
declare
  now_micros bigint := synod_now();
  highest bigint;
  forgotten integer;
begin
  -- Materialized, because the planner may run a plain subquery again for each row, and each run
  -- would lock further rows.
  with due as materialized (
    select c.entry_key from synod_entry c where c.lease_end + c.retention <= now_micros
      order by c.lease_end + c.retention, c.entry_key limit most for update skip locked),
  gone as (
    delete from synod_entry e using due where e.entry_key = due.entry_key returning e.revision)
  select count(*), max(revision) into forgotten, highest from gone;
  if forgotten > 0 then
    update synod_floor set revision = greatest(revision, highest);
  end if;
  return forgotten;
end ';
-- The task queues on PostgreSQL (14 or later). This script can be run again at any time.
--
-- A queue is empty at one moment and has a million rows at the next, so statistics are of no use.
-- The functions disable every kind of plan but the one that is good at all sizes, and an ORDER BY
-- selects the index. The functions that a poll calls inherit its settings.

-- Durations in parameters and results are microseconds. IDs, keys and notes are UTF-8.
--   ready_at   when the initial delay ends
--   due_at     when the task is due, or when it finished
--   lease_end  null unless the task is leased
--   state      0 waiting or running, 1 dead letter, 2 completed, 3 canceled
--   turn       0 the head of its key, 1 in line behind the head, null not in line
--   listed     whether a search finds the task. A waiting task is unlisted while it is behind
--              another task of its key. Any other task is listed until its key has been released.
-- No index contains the columns of a lease, and half of each page is left free, so that a renewal
-- and the claim of a task without a key are heap-only (HOT) updates.
create table if not exists synod_task (
  seq bigint generated by default as identity,
  token bigint generated by default as identity,
  added_at timestamptz not null,
  ready_at timestamptz not null,
  due_at timestamptz not null,
  lease_end timestamptz,
  attempts integer not null,
  state smallint not null,
  turn smallint,
  listed boolean not null,
  queue text collate "C" not null,
  id bytea not null,
  ordering_key bytea,
  note bytea,
  payload bytea not null,
  primary key (queue, id)
) with (fillfactor = 50, vacuum_index_cleanup = on, autovacuum_vacuum_threshold = 10000,
  autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_cost_limit = 2000);
create index if not exists synod_task_due on synod_task (queue, due_at, seq) where listed;
create index if not exists synod_task_line on synod_task (queue, ordering_key, turn, seq)
  where turn is not null;
create index if not exists synod_task_held on synod_task (queue, ready_at)
  where state = 0 and (not listed or due_at > ready_at);
create index if not exists synod_task_ended on synod_task (queue, state, seq) where state > 0;
create index if not exists synod_task_expiry on synod_task (queue, due_at)
  where state > 1 and not listed;

-- Converts a duration to microseconds.
create or replace function synod_task_micros(span interval) returns bigint
language sql immutable as '
  select (date_part(''epoch'', span) * 1000000)::bigint
';

-- Adds a task. Returns the ID of the transaction, or null if the task is a duplicate.
create or replace function synod_task_add(
  q text, task_id bytea, task_key bytea, content bytea, delay bigint) returns xid8
language plpgsql volatile as '
declare
  added timestamptz := clock_timestamp();
  due timestamptz := added + delay * interval ''1 microsecond'';
  place smallint := case when task_key is not null then 1 end;
begin
  if current_setting(''transaction_isolation'') = ''read committed'' then
    insert into synod_task values (default, 0, added, due, due, null, 0, 0, place, true, q,
      task_id, task_key, null, content) on conflict do nothing;
    return case when found then pg_current_xact_id() end;
  end if;
  -- ON CONFLICT would abort the transaction if the duplicate is newer than its snapshot.
  begin
    insert into synod_task values (default, 0, added, due, due, null, 0, 0, place, true, q,
      task_id, task_key, null, content);
    return pg_current_xact_id();
  exception when unique_violation then
    perform set_config(''synod.duplicate'', ''on'', true);
    return null;
  end;
end ';

-- Cancels a task, and leaves the release of its key to the next poll. Returns the ID of the
-- transaction, or null if nothing was changed.
create or replace function synod_task_cancel(q text, task_id bytea) returns xid8
language plpgsql volatile set enable_seqscan = off as '
begin
  update synod_task set state = 3, turn = null, listed = ordering_key is not null,
      due_at = clock_timestamp()
    where queue = q and id = task_id and state < 2 and lease_end is null;
  return case when found then pg_current_xact_id() end;
end ';

-- Completes a task in its handler's transaction, and leaves the release of its key to the next poll.
create or replace function synod_task_complete(q text, task_id bytea, claim bigint) returns boolean
language plpgsql volatile set enable_seqscan = off as '
declare
  completed timestamptz := clock_timestamp();
  stored bigint;
begin
  if current_setting(''transaction_isolation'') <> ''serializable'' then
    update synod_task set state = 2, turn = null, listed = ordering_key is not null,
        due_at = completed, lease_end = null
      where queue = q and id = task_id and token = claim and lease_end is not null;
    return found;
  end if;
  -- An UPDATE would take a predicate lock on an index page, so that the handlers of neighboring
  -- tasks would abort each other. The search for a conflict takes none.
  insert into synod_task as t values (0, 0, completed, completed, completed, null, 0, 2, null,
      false, q, task_id, null, null, '''')
    on conflict (queue, id) do update set state = 2, turn = null,
      listed = t.ordering_key is not null, due_at = completed, lease_end = null
    where t.token = claim and t.lease_end is not null
    returning t.seq into stored;
  if stored = 0 then
    delete from synod_task where queue = q and id = task_id;
  end if;
  return coalesce(stored > 0, false);
end ';

-- Waits until no other poll of the queue decides about keys. A poll holds this lock only inside
-- the server, and waits for nothing else while it does.
create or replace function synod_task_lock_keys(q text) returns void
language plpgsql volatile as '
begin
  perform pg_advisory_xact_lock(hashtextextended(q, 1398361679));
end ';

-- Lists the first task of each key again, if it was unlisted behind an earlier one. The caller
-- must hold the lock on the keys.
--   woken  the tasks that were listed and are due
--   busy   the keys whose first task is locked by an open transaction
create or replace function synod_task_release(
  q text, keys bytea[], out woken tid[], out busy bytea[])
language plpgsql volatile as '
begin
  with unlisted as materialized (
    select k.name, (select l.ctid from synod_task l where l.ctid = f.place
        for no key update skip locked) as place
      from (select distinct unnest(keys)) k(name), lateral (
        select t.ctid as place, t.listed, t.state from synod_task t
          where t.queue = q and t.ordering_key = k.name and t.turn is not null
          order by t.turn, t.seq limit 1) f
      where f.state = 0 and not f.listed),
  changed as (
    update synod_task t set listed = true
      where t.ctid = any(array(select place from unlisted where place is not null))
      returning t.ctid as place, t.due_at)
  select array(select place from changed where due_at <= clock_timestamp()),
      array(select name from unlisted where place is null)
    into woken, busy;
end ';

-- Applies settlements. Another poll can lock a leased row for a moment, and an abandoned
-- transaction for long, so a locked row is tried for 14 ms and then left to a later poll.
--   kinds  0 completed, 1 retry, 2 postponed, 3 dead and blocking, 4 dead
--   lost   the positions of the settlements that had no effect, from 1; negative for locked rows
create or replace function synod_task_settle(
  q text, ids bytea[], tokens bigint[], kinds integer[], delays bigint[], notes bytea[],
  out lost integer[], out woken tid[])
language plpgsql volatile as '
declare
  settled timestamptz := clock_timestamp();
  applied integer[] := ''{}'';
  keys bytea[] := ''{}'';
  places tid[] := ''{}'';
  busy bytea[];
begin
  for pause in 0..3 loop
    with changed as (
      update synod_task t set lease_end = null,
          state = case r.kind when 0 then 2 when 1 then 0 when 2 then 0 else 1 end,
          turn = case when r.kind in (1, 2, 3) then t.turn end,
          listed = r.kind in (1, 2),
          due_at = settled + r.delay * interval ''1 microsecond'',
          attempts = t.attempts - (r.kind = 2)::integer,
          note = coalesce(r.note, t.note)
        from unnest(ids, tokens, kinds, delays, notes) with ordinality
          r(id, token, kind, delay, note, n)
        where t.ctid = (select l.ctid from synod_task l where l.queue = q and l.id = r.id
          and l.token = r.token and l.lease_end is not null for no key update skip locked)
        returning r.n::integer, t.ctid as place,
          case when t.turn is null then t.ordering_key end as left_key)
    select applied || array_agg(n), keys || array_agg(left_key) filter (where left_key is not null),
        places || array_agg(place) filter (where left_key is not null)
      into applied, keys, places from changed;
    exit when cardinality(applied) = cardinality(ids);
    lost := array(select case when (
        select l.token = tokens[n] and l.lease_end is not null from synod_task l
          where l.queue = q and l.id = ids[n]) then -n else n end
      from (select generate_series(1, cardinality(ids)) except select unnest(applied)) u(n));
    exit when pause = 3 or 0 < all(lost);
    lost := null;
    perform pg_sleep(0.002 * 2 ^ pause);
  end loop;
  if cardinality(keys) > 0 then
    perform synod_task_lock_keys(q);
    select r.woken, r.busy into woken, busy from synod_task_release(q, keys) r;
    if cardinality(busy) > 0 then
      update synod_task set listed = true where ctid = any(places) and ordering_key = any(busy);
    end if;
  end if;
end ';

-- Extends leases, and returns the positions of those that are lost. A locked row is being
-- completed, and is skipped.
create or replace function synod_task_renew(q text, ids bytea[], tokens bigint[], lease bigint)
returns integer[] language plpgsql volatile as '
begin
  update synod_task t set lease_end = clock_timestamp() + lease * interval ''1 microsecond''
    from unnest(ids, tokens) r(id, token)
    where t.ctid = (select l.ctid from synod_task l where l.queue = q and l.id = r.id
      and l.token = r.token and l.lease_end is not null for no key update skip locked);
  return array(select r.n from unnest(ids, tokens) with ordinality r(id, token, n) where (
    select l.token = r.token and l.lease_end is not null from synod_task l
      where l.queue = q and l.id = r.id) is not true);
end ';

-- Decides about the tasks that a search has locked. A task can be claimed if it has no key or is
-- the first of its key, and any other is unlisted. No wake-up is lost, because the task in front
-- releases the key under the same lock: either that release sees the unlisted task, or this
-- decision sees that the task in front has left.
--   chosen  the tasks to claim, at most room tasks that begin within the given number of bytes
--   spare   whether tasks that could be claimed were left
create or replace function synod_task_choose(q text, places tid[], room integer, bytes bigint,
  out chosen tid[], out spare boolean, out woken tid[])
language plpgsql volatile as '
declare
  passed tid[];
  keys bytea[];
  busy bytea[];
begin
  with seen as materialized (
    select t.ctid as place, t.due_at, t.seq, t.ordering_key, octet_length(t.payload) as size,
        t.state = 0 and (t.ordering_key is null or t.seq = (
          select f.seq from synod_task f
            where f.queue = q and f.ordering_key = t.ordering_key and f.turn is not null
            order by f.turn, f.seq limit 1)) as first
      from synod_task t where t.ctid = any(places)),
  ranked as (
    select place, row_number() over w <= room and sum(size) over w - size < bytes as fits
      from seen where first window w as (order by due_at, seq))
  select array(select place from ranked where fits), exists (select from ranked where not fits),
      array(select place from seen where not first),
      array(select ordering_key from seen where not first)
    into chosen, spare, passed, keys;
  if cardinality(passed) > 0 then
    select r.woken, r.busy into woken, busy from synod_task_release(q, keys) r;
    update synod_task set listed = ordering_key = any(busy),
        due_at = case when ordering_key = any(busy) then clock_timestamp() + interval ''50 ms''
          else due_at end
      where ctid = any(passed);
  end if;
end ';

-- Finds and locks the tasks to claim, and leases them. One call passes at most about 2,000 tasks
-- and returns about 8 MB.
--   start     where the search begins, in microseconds since 1970
--   woken     tasks before the start that have just been listed again
--   reached   where the next search can begin
--   next_due  the time until a search can find more, or null
create or replace function synod_task_claim(
  q text, lease bigint, room integer, start bigint, woken tid[],
  out claimed tid[], out reached bigint, out next_due bigint)
language plpgsql volatile as '
declare
  began timestamptz := clock_timestamp();
  lowest timestamptz := timestamptz ''epoch'' + start * interval ''1 microsecond'';
  bytes bigint := 8000000;
  passed integer := 0;
  places tid[];
  chosen tid[];
  keyed boolean;
  size bigint;
  highest timestamptz;
  latest timestamptz;
  exhausted boolean := false;
  spare boolean := false;
begin
  claimed := ''{}'';
  loop
    if cardinality(woken) > 0 then
      places := woken;
      keyed := true;
      highest := lowest;
    else
      exit when exhausted;
      -- The batch grows while it consists of tasks that cannot be claimed.
      select array_agg(c.place), bool_or(c.keyed), sum(c.size), max(c.due_at),
          count(*) < room + passed
        into places, keyed, size, highest, exhausted
        from (select t.ctid as place, t.ordering_key is not null as keyed, t.due_at,
            octet_length(t.payload) as size
          from synod_task t
          where t.queue = q and t.listed and t.due_at between lowest and began
            and (t.lease_end is null or t.lease_end <= began)
          order by t.due_at, t.seq limit room + passed for no key update skip locked) c;
      exit when places is null;
    end if;
    if keyed then
      perform synod_task_lock_keys(q);
    end if;
    chosen := places;
    woken := null;
    if keyed or size > bytes or cardinality(places) > room then
      select c.chosen, c.spare, c.woken into chosen, spare, woken
        from synod_task_choose(q, places, room, bytes) c;
    end if;
    with changed as (
      update synod_task set token = default, attempts = attempts + 1,
          lease_end = clock_timestamp() + lease * interval ''1 microsecond'',
          turn = case when ordering_key is not null then 0 end
        where ctid = any(chosen) returning ctid as place, due_at, octet_length(payload) as length)
    select claimed || array_agg(place), bytes - coalesce(sum(length), 0), max(due_at)
      into claimed, bytes, latest from changed;
    room := room - cardinality(chosen);
    passed := passed + cardinality(places) - cardinality(chosen);
    lowest := case when spare then greatest(lowest, latest) else highest end;
    if room = 0 or spare or bytes <= 0 or passed >= 2000 then
      if not exhausted or spare or cardinality(woken) > 0 then
        next_due := 0;
      end if;
      exit;
    end if;
  end loop;
  -- Most transactions that are open now will commit tasks that became due a moment ago.
  reached := synod_task_micros(least(case when next_due = 0 then lowest end,
    began - interval ''20 ms'') - timestamptz ''epoch'');
  if next_due is null then
    select greatest(0, synod_task_micros(t.due_at - clock_timestamp())) into next_due
      from synod_task t where t.queue = q and t.listed and t.due_at > began
      order by t.due_at, t.seq limit 1;
  end if;
end ';

-- The work of a poll. The arrays of the result describe the claimed tasks, oldest first.
create or replace function synod_task_exchange(
  q text, settled_ids bytea[], settled_tokens bigint[], kinds integer[], delays bigint[],
  notes bytea[], renewed_ids bytea[], renewed_tokens bigint[], lease bigint, room integer,
  start bigint,
  out unsettled integer[], out unrenewed integer[], out reached bigint, out next_due bigint,
  out ids bytea[], out seqs bigint[], out tokens bigint[], out keys bytea[],
  out payloads bytea[], out attempt_counts integer[], out ages bigint[])
language plpgsql volatile
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as '
declare
  woken tid[];
  claimed tid[];
  finished timestamptz;
begin
  reached := start;
  if cardinality(settled_ids) > 0 then
    select s.lost, s.woken into unsettled, woken
      from synod_task_settle(q, settled_ids, settled_tokens, kinds, delays, notes) s;
  end if;
  if cardinality(renewed_ids) > 0 then
    unrenewed := synod_task_renew(q, renewed_ids, renewed_tokens, lease);
  end if;
  if room > 0 then
    select c.claimed, c.reached, c.next_due into claimed, reached, next_due
      from synod_task_claim(q, lease, room, start, case when start > 0 then woken end) c;
  end if;
  if cardinality(claimed) > 0 then
    finished := clock_timestamp();
    select array_agg(c.id), array_agg(c.seq), array_agg(c.token), array_agg(c.ordering_key),
        array_agg(c.payload), array_agg(c.attempts),
        array_agg(greatest(0, synod_task_micros(finished - c.added_at)))
      into ids, seqs, tokens, keys, payloads, attempt_counts, ages
      from (select * from synod_task t where t.ctid = any(claimed) order by t.due_at, t.seq) c;
  end if;
end ';

-- Polls a queue. As a procedure, it commits before it sends its result, so a client that pauses
-- holds no lock.
create or replace procedure synod_task_poll(
  q text, settled_ids bytea[], settled_tokens bigint[], kinds integer[], delays bigint[],
  notes bytea[], renewed_ids bytea[], renewed_tokens bigint[], lease bigint, room integer,
  start bigint,
  out unsettled integer[], out unrenewed integer[], out reached bigint, out next_due bigint,
  out ids bytea[], out seqs bigint[], out tokens bigint[], out keys bytea[],
  out payloads bytea[], out attempt_counts integer[], out ages bigint[])
language plpgsql as '
begin
  if current_setting(''transaction_isolation'') <> ''read committed'' then
    commit;
    set transaction isolation level read committed;
  end if;
  select * into unsettled, unrenewed, reached, next_due, ids, seqs, tokens, keys, payloads,
      attempt_counts, ages
    from synod_task_exchange(q, settled_ids, settled_tokens, kinds, delays, notes, renewed_ids,
      renewed_tokens, lease, room, start);
  commit;
end ';

-- Applies an operator's decision, unless the task has changed since the operator read it.
create or replace function synod_task_resolve(q text, task_id bytea, seen_seq bigint,
  seen_token bigint, seen_state integer, retry boolean, reason bytea) returns boolean
language plpgsql volatile set enable_seqscan = off set lock_timeout = '2s' as '
begin
  update synod_task set note = reason, due_at = clock_timestamp(),
      ready_at = least(ready_at, clock_timestamp()),
      state = case when retry then 0 else 3 end,
      attempts = case when retry then 0 else attempts end,
      turn = case when retry and ordering_key is not null then coalesce(turn, 1) end,
      listed = retry or ordering_key is not null
    where queue = q and id = task_id and seq = seen_seq and token = seen_token
      and state = seen_state and lease_end is null;
  return found;
end ';

-- Deletes finished tasks whose keys have been released.
create or replace function synod_task_clean_up(q text, retention bigint, most integer)
returns integer language plpgsql volatile
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as '
declare
  cutoff timestamptz := clock_timestamp() - retention * interval ''1 microsecond'';
  deleted integer;
begin
  delete from synod_task where ctid = any(array(
    select t.ctid from synod_task t
      where t.queue = q and t.state > 1 and not t.listed and t.due_at <= cutoff
      order by t.due_at limit most for update skip locked));
  get diagnostics deleted = row_count;
  return deleted;
end ';

create or replace function synod_task_find(q text, task_id bytea) returns setof synod_task
language plpgsql stable set enable_seqscan = off as '
begin
  return query select * from synod_task where queue = q and id = task_id;
end ';

-- Lists tasks by sequence number. Waiting and running tasks have no index in that order, which
-- every task would have to pay for, so they are sorted.
create or replace function synod_task_list(
  q text, wanted integer, leased boolean, after bigint, most integer) returns setof synod_task
language plpgsql stable
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as '
declare
  highest timestamptz := case when leased then clock_timestamp() else ''infinity'' end;
begin
  if wanted > 0 then
    return query select * from synod_task t
      where t.queue = q and t.state > 0 and t.state = wanted and t.seq > after
      order by t.seq limit most;
    return;
  end if;
  return query select * from synod_task where ctid = any(array(
    select place from (
      (select t.ctid as place, t.seq from synod_task t
        where t.queue = q and t.listed and t.due_at <= highest and t.state = 0
          and (t.lease_end is not null) = leased order by t.due_at, t.seq)
      union all
      (select t.ctid, t.seq from synod_task t
        where not leased and t.queue = q and t.state = 0 and not t.listed order by t.ready_at)) u
      where u.seq > after order by u.seq limit most)) order by seq;
end ';

create or replace function synod_task_statistics(
  q text, out backlog bigint, out oldest bigint, out running bigint, out dead bigint)
language plpgsql stable
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as '
declare
  asked timestamptz := clock_timestamp();
begin
  select count(*) filter (where not leased), count(*) filter (where leased),
      coalesce(synod_task_micros(asked - min(ready_at) filter (where not leased)), 0)
    into backlog, running, oldest
    from (
      (select t.ready_at, t.lease_end is not null as leased from synod_task t
        where t.queue = q and t.listed and t.due_at <= asked and t.state = 0
          and t.due_at <= t.ready_at order by t.due_at, t.seq)
      union all
      (select t.ready_at, t.lease_end is not null from synod_task t
        where t.queue = q and t.state = 0 and (not t.listed or t.due_at > t.ready_at)
          and t.ready_at <= asked order by t.ready_at)) u;
  select count(*) into dead
    from (select t.seq from synod_task t where t.queue = q and t.state = 1 order by t.seq) d;
end ';

-- Skips from each queue name to the next in the primary key.
create or replace function synod_task_queues() returns setof text
language plpgsql stable
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as '
declare
  latest text collate "C" := '''';
begin
  loop
    select t.queue into latest from synod_task t where t.queue > latest order by t.queue limit 1;
    exit when not found;
    return next latest;
  end loop;
end ';

-- Keeps the sequences of synod_task at the server's clock, in microseconds. A lagging standby, a
-- backup and a logical replica all have sequences that are behind the numbers already issued, but
-- their clocks are not. Run this script after the one that creates the table, as the table's owner.
--
-- Triggers also cover the instances of earlier versions, which replace changed functions with their
-- own when they start.

-- The triggers of a role without these privileges would make every write fail.
do '
begin
  if not (select bool_and(has_sequence_privilege(
      pg_get_serial_sequence(pg_typeof(null::synod_task)::text, name), ''update''))
    from unnest(array[''seq'', ''token'']) name) then
    raise insufficient_privilege using message = ''must be owner of the task table'';
  end if;
end ';

-- The arguments are a column, and the microseconds by which its sequence may trail the clock. That
-- margin exceeds the numbers that running statements can take between nextval and setval.
create or replace function synod_task_advance() returns trigger
language plpgsql volatile security definer set search_path = pg_catalog, pg_temp as '
declare
  numbers regclass := pg_get_serial_sequence(tg_relid::regclass::text, tg_argv[0]);
  clock bigint := date_part(''epoch'', clock_timestamp()) * 1000000;
  lowest bigint := clock - tg_argv[1]::bigint;
begin
  if nextval(numbers) < lowest then
    begin
      -- Without the lock, a slower session could set the sequence back.
      perform pg_advisory_xact_lock(1398361679, numbers::oid::integer);
      if nextval(numbers) < lowest then
        perform setval(numbers, clock);
      end if;
      -- Rolling back the block releases the lock at once, and does not undo setval.
      raise sqlstate ''SYNRB'';
    exception when sqlstate ''SYNRB'' then
      null;
    end;
  end if;
  return null;
end ';

create or replace trigger "synod_task_advance_seq" before insert on synod_task
  for each statement execute function synod_task_advance('seq', 100000);
create or replace trigger "synod_task_advance_token" before update of token on synod_task
  for each statement execute function synod_task_advance('token', 2000);

-- Priorities, tenants, pauses, rate limits and schedules. Run this script after the one that
-- creates the task table, as the table's owner. It can be run again at any time.
--
-- Earlier versions keep working, and claim the tasks of all lanes in the order of synod_task_due.

-- Writers wait while the indexes are built, so a large table must be prepared by hand.
do '
declare
  tasks regclass := (select typrelid from pg_type where oid = pg_typeof(null::synod_task));
  valid boolean[] := array(select indisvalid from pg_index join pg_class on oid = indexrelid
    where indrelid = tasks and relname in (''synod_task_lane'', ''synod_task_pending''));
begin
  if false = any(valid) or (cardinality(valid) < 2 and pg_relation_size(tasks) > 1e9) then
    raise object_not_in_prerequisite_state using message = ''the table exceeds 1 GB or has an''
      || '' invalid index; add the columns of the script, and create its two indexes CONCURRENTLY'';
  end if;
end ';

--   lane         three digits for 500 minus the priority, followed by the tenant
--   admitted_at  a task that is due by this time is in the index of the lanes
-- A poll visits every lane in that index, so a delayed task stays in synod_task_pending until it is
-- due and a poll admits it. A retry returns there by itself, because it raises due_at. The default
-- lane needs no admission. A finished task is pending until its key has been released.
-- NULLS FIRST has no effect but to let an ORDER BY select these indexes.
alter table synod_task add column if not exists lane bytea not null default '500',
  add column if not exists admitted_at timestamptz not null default 'epoch';
create index if not exists synod_task_lane on synod_task (queue, lane, due_at nulls first, seq)
  where listed and state = 0 and (lane = '500' or due_at <= admitted_at);
create index if not exists synod_task_pending on synod_task (queue, due_at nulls first)
  where listed and (state > 0 or (lane <> '500' and due_at > admitted_at));

-- One row for each queue that has been paused or has had a rate limit.
--   last_permit  the time of the latest permit that was used, in microseconds since 1970
create table if not exists synod_task_control (
  queue text collate "C" primary key,
  paused_at timestamptz,
  note bytea,
  last_permit bigint not null default 0
) with (fillfactor = 50);

create table if not exists synod_task_schedule (
  name text collate "C" primary key,
  revision bigint not null,
  state bytea not null
) with (fillfactor = 50);

-- Like synod_task_add, for a lane other than the default.
create or replace function synod_task_add_to_lane(
  q text, task_id bytea, task_key bytea, content bytea, delay bigint, its_lane bytea) returns xid8
language plpgsql volatile as '
declare
  added timestamptz := clock_timestamp();
  due timestamptz := added + delay * interval ''1 microsecond'';
  place smallint := case when task_key is not null then 1 end;
begin
  if current_setting(''transaction_isolation'') = ''read committed'' then
    insert into synod_task (token, added_at, ready_at, due_at, attempts, state, turn, listed, queue,
        id, ordering_key, payload, lane, admitted_at)
      values (0, added, due, due, 0, 0, place, true, q, task_id, task_key, content, its_lane, added)
      on conflict do nothing;
    return case when found then pg_current_xact_id() end;
  end if;
  begin
    insert into synod_task (token, added_at, ready_at, due_at, attempts, state, turn, listed, queue,
        id, ordering_key, payload, lane, admitted_at)
      values (0, added, due, due, 0, 0, place, true, q, task_id, task_key, content, its_lane, added);
    return pg_current_xact_id();
  exception when unique_violation then
    perform set_config(''synod.duplicate'', ''on'', true);
    return null;
  end;
end ';

-- Releases the keys of finished tasks, and admits due tasks to their lanes.
--   woken  the tasks that were listed again
--   more   whether pending tasks may be left
create or replace function synod_task_admit(q text, start bigint, out woken tid[], out more boolean)
language plpgsql volatile as '
declare
  began timestamptz := clock_timestamp();
  lowest timestamptz := timestamptz ''epoch'' + start * interval ''1 microsecond'';
  waiting tid[];
  finished tid[];
begin
  select array_agg(c.place) filter (where c.state = 0),
      array_agg(c.place) filter (where c.state > 0), count(*) = 1000
    into waiting, finished, more
    from (select t.ctid as place, t.state from synod_task t
      where t.queue = q and t.due_at between lowest and began
        and t.listed and (t.state > 0 or (t.lane <> ''500'' and t.due_at > t.admitted_at))
      order by t.due_at nulls first limit 1000 for no key update skip locked) c;
  if waiting is not null then
    update synod_task set admitted_at = due_at where ctid = any(waiting);
  end if;
  if finished is not null then
    perform synod_task_lock_keys(q);
    select c.woken into woken from synod_task_choose(q, finished, 0, 0) c;
  end if;
end ';

-- Returns the first lanes with admitted tasks that are above one bound and not above the other.
create or replace function synod_task_lanes(q text, low bytea, high bytea, most integer)
returns bytea[] language plpgsql volatile as '
begin
  return array(
    with recursive seen(lane, n) as (
      select low, 0
      union all
      select (select t.lane from synod_task t
          where t.queue = q and t.lane > s.lane and t.lane <= high
            and t.listed and t.state = 0 and (t.lane = ''500'' or t.due_at <= t.admitted_at)
          order by t.lane, t.due_at nulls first limit 1), s.n + 1
        from seen s where s.lane is not null and s.n < most)
    select lane from seen where n > 0 and lane is not null);
end ';

-- One turn of each of the given lanes: leases up to a share of its tasks. A task that is behind
-- another of its key is unlisted, and its lane is searched again with a larger batch. A lane passes
-- only about a hundred tasks, so that the others need not wait.
--   claimed  in the order of the lanes
--   busy     the lanes that may have further tasks to claim
--   woke     whether a task of any lane was listed again
create or replace function synod_task_take(q text, lanes bytea[], share integer,
  lease bigint, began timestamptz, inout bytes bigint,
  out claimed tid[], out passed integer, out busy bytea[], out woke boolean)
language plpgsql volatile as '
declare
  searched bytea[] := lanes;
  extra integer := 0;
  places tid[];
  chosen tid[] := ''{}'';
  woken tid[];
  keyed boolean := false;
begin
  passed := 0;
  woke := false;
  loop
    -- The earlier choices are decided again, because a task that has just committed can precede one
    -- of them in its key.
    select chosen || array_agg(c.place) filter (where c.place <> all(chosen)),
        keyed or bool_or(c.has_key)
      into places, keyed
      from unnest(searched) l(name), lateral (
        select t.ctid as place, t.ordering_key is not null as has_key from synod_task t
          where t.queue = q and t.lane = l.name and t.due_at <= began
            and t.listed and t.state = 0 and (t.lane = ''500'' or t.due_at <= t.admitted_at)
            and (t.lease_end is null or t.lease_end <= began)
          order by t.due_at nulls first, t.seq limit share + extra
          for no key update skip locked) c;
    chosen := places;
    if keyed then
      perform synod_task_lock_keys(q);
      select c.chosen, c.woken into chosen, woken
        from synod_task_choose(q, places, cardinality(places), 9e18::bigint) c;
      woke := woke or coalesce(cardinality(woken), 0) > 0;
      passed := passed + cardinality(places) - cardinality(chosen);
    end if;
    exit when cardinality(chosen) = cardinality(places);
    searched := array(select name from unnest(searched) l(name) except
      select t.lane from synod_task t where t.ctid = any(chosen)
        group by t.lane having count(*) >= share);
    exit when extra > 50 or passed >= 2000;
    extra := 4 * extra + 4;
  end loop;
  with ranked as materialized (
    select t.ctid as place, t.lane, array_position(lanes, t.lane) as position,
        row_number() over (partition by t.lane order by t.due_at, t.seq) as rank,
        octet_length(t.payload) as size
      from synod_task t where t.ctid = any(chosen)),
  fitting as materialized (
    select *, sum(size) over (order by position, rank) - size < bytes as fits
      from ranked where rank <= share),
  changed as (
    update synod_task set token = default, attempts = attempts + 1,
        lease_end = clock_timestamp() + lease * interval ''1 microsecond'',
        turn = case when ordering_key is not null then 0 end
      where ctid = any(array(select place from fitting where fits))
      returning ctid as place, lane, due_at, seq)
  select array(select place from changed order by array_position(lanes, lane), due_at, seq),
      bytes - (select coalesce(sum(size), 0) from fitting where fits),
      array(select lane from fitting where rank = share order by position)
    into claimed, bytes, busy;
  if cardinality(chosen) < cardinality(places) then
    busy := array(select name from unnest(lanes) l(name) where name = any(busy || searched));
  end if;
end ';

-- Claims by priority and tenant. The lanes of one priority share their first three bytes. They are
-- visited once in a circle that begins after the worker's last lane, in groups among which the
-- remaining room is divided. What is left then goes to the lanes that used their whole share. Like
-- synod_task_claim, one call passes about 2,000 tasks and returns about 8 MB.
--   claimed  in the order in which the lanes were served
create or replace function synod_task_claim_lanes(
  q text, lease bigint, room integer, served bytea[], out claimed tid[], out next_due bigint)
language plpgsql volatile as '
declare
  began timestamptz := clock_timestamp();
  -- This byte does not occur in UTF-8.
  above constant bytea := decode(''ff'', ''hex'');
  bytes bigint := 8000000;
  passed integer := 0;
  top bytea := '''';
  level bytea;
  origin bytea;
  ahead bytea;
  behind bytea;
  lanes bytea[];
  more bytea[];
  busy bytea[];
  turn record;
begin
  claimed := ''{}'';
  loop
    level := substr((synod_task_lanes(q, top, above, 1))[1], 1, 3);
    exit when level is null;
    -- The lane of the tasks without a tenant equals the level, so the search begins below it.
    behind := top;
    top := level || above;
    origin := coalesce((select s from unnest(served) s where s >= level and s < top limit 1), top);
    ahead := origin;
    busy := ''{}'';
    loop
      lanes := synod_task_lanes(q, ahead, top, room);
      ahead := case when cardinality(lanes) = room then lanes[room] else top end;
      more := synod_task_lanes(q, behind, origin, room - cardinality(lanes));
      behind := coalesce(more[cardinality(more)], behind);
      lanes := lanes || more;
      if cardinality(lanes) = 0 then
        lanes := busy[1:room];
        busy := busy[room + 1:];
      end if;
      exit when cardinality(lanes) = 0;
      select * into turn
        from synod_task_take(q, lanes, room / cardinality(lanes), lease, began, bytes);
      claimed := claimed || turn.claimed;
      room := room - cardinality(turn.claimed);
      bytes := turn.bytes;
      passed := passed + turn.passed;
      busy := busy || turn.busy;
      if turn.woke then
        next_due := 0;
      end if;
      if room = 0 or bytes <= 0 or passed >= 2000 then
        next_due := 0;
        return;
      end if;
    end loop;
  end loop;
  if next_due is null then
    select greatest(0, synod_task_micros(t.due_at - clock_timestamp())) into next_due
      from synod_task t where t.queue = q and t.listed and t.due_at > began
      order by t.due_at, t.seq limit 1;
  end if;
end ';

-- Claims in the order of the due times while a queue uses only the default lane, which is cheaper
-- and can continue from a position.
create or replace function synod_task_claim_next(
  q text, lease bigint, room integer, start bigint, woken tid[], served bytea[],
  out claimed tid[], out reached bigint, out next_due bigint)
language plpgsql volatile as '
declare
  admitted record;
begin
  select * into admitted from synod_task_admit(q, start);
  if (select t.lane from synod_task t where t.queue = q and t.lane < ''500''
        and t.listed and t.state = 0 and (t.lane = ''500'' or t.due_at <= t.admitted_at)
        order by t.lane, t.due_at nulls first limit 1) is null
      and (select t.lane from synod_task t where t.queue = q and t.lane > ''500''
        and t.listed and t.state = 0 and (t.lane = ''500'' or t.due_at <= t.admitted_at)
        order by t.lane, t.due_at nulls first limit 1) is null then
    select c.claimed, c.reached, c.next_due into claimed, reached, next_due
      from synod_task_claim(q, lease, room, start,
        case when start > 0 then woken || admitted.woken end) c;
    return;
  end if;
  reached := 0;
  -- A pending task may be the most urgent. Free room makes the worker poll again at once.
  if admitted.more then
    room := room / 2;
  end if;
  if room > 0 then
    select c.claimed, c.next_due into claimed, next_due
      from synod_task_claim_lanes(q, lease, room, served) c;
  end if;
  if admitted.more then
    next_due := 0;
  end if;
end ';

-- Claims within a rate limit; the class RateLimit describes the algorithm. The lock on the keys
-- also guards the permits, because a second lock could be taken in either order.
create or replace function synod_task_claim_permitted(
  q text, lease bigint, room integer, start bigint, woken tid[], served bytea[],
  spacing bigint, slack bigint, out claimed tid[], out reached bigint, out next_due bigint)
language plpgsql volatile as '
declare
  clock bigint;
  permit bigint;
begin
  perform synod_task_lock_keys(q);
  clock := synod_task_micros(clock_timestamp() - timestamptz ''epoch'');
  permit := greatest(clock,
    (select c.last_permit + spacing from synod_task_control c where c.queue = q));
  reached := 0;
  next_due := 0;
  if permit <= clock + slack then
    select c.claimed, c.reached, c.next_due into claimed, reached, next_due
      from synod_task_claim_next(q, lease,
        least(room, (clock + slack - permit) / spacing + 1)::integer, start, woken, served) c;
  end if;
  if cardinality(claimed) > 0 then
    permit := permit + spacing * cardinality(claimed);
    insert into synod_task_control (queue, last_permit) values (q, permit - spacing)
      on conflict (queue) do update set last_permit = excluded.last_permit;
  end if;
  if next_due is not null then
    next_due := greatest(next_due, permit - slack / 2 - clock);
  end if;
end ';

-- Like synod_task_exchange, with lanes, pauses and rate limits.
--   spacing  0 without a rate limit
create or replace function synod_task_serve(
  q text, settled_ids bytea[], settled_tokens bigint[], kinds integer[], delays bigint[],
  notes bytea[], renewed_ids bytea[], renewed_tokens bigint[], lease bigint, room integer,
  start bigint, served bytea[], spacing bigint, slack bigint,
  out unsettled integer[], out unrenewed integer[], out reached bigint, out next_due bigint,
  out ids bytea[], out seqs bigint[], out tokens bigint[], out keys bytea[],
  out payloads bytea[], out attempt_counts integer[], out ages bigint[], out lanes bytea[],
  out paused boolean)
language plpgsql volatile
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as '
declare
  woken tid[];
  claimed tid[];
  finished timestamptz;
begin
  reached := start;
  if cardinality(settled_ids) > 0 then
    select s.lost, s.woken into unsettled, woken
      from synod_task_settle(q, settled_ids, settled_tokens, kinds, delays, notes) s;
  end if;
  if cardinality(renewed_ids) > 0 then
    unrenewed := synod_task_renew(q, renewed_ids, renewed_tokens, lease);
  end if;
  if room = 0 then
    return;
  end if;
  select c.paused_at is not null into paused from synod_task_control c where c.queue = q;
  if paused then
    reached := 0;
  elsif spacing > 0 then
    select c.claimed, c.reached, c.next_due into claimed, reached, next_due
      from synod_task_claim_permitted(q, lease, room, start, woken, served, spacing, slack) c;
  else
    select c.claimed, c.reached, c.next_due into claimed, reached, next_due
      from synod_task_claim_next(q, lease, room, start, woken, served) c;
  end if;
  if cardinality(claimed) > 0 then
    finished := clock_timestamp();
    select array_agg(c.id), array_agg(c.seq), array_agg(c.token), array_agg(c.ordering_key),
        array_agg(c.payload), array_agg(c.attempts),
        array_agg(greatest(0, synod_task_micros(finished - c.added_at))), array_agg(c.lane)
      into ids, seqs, tokens, keys, payloads, attempt_counts, ages, lanes
      from (select * from synod_task t where t.ctid = any(claimed)
        order by case when reached = 0 then array_position(claimed, t.ctid) end,
          t.due_at, t.seq) c;
  end if;
end ';

-- Like synod_task_poll, with lanes, pauses and rate limits.
create or replace procedure synod_task_dispatch(
  q text, settled_ids bytea[], settled_tokens bigint[], kinds integer[], delays bigint[],
  notes bytea[], renewed_ids bytea[], renewed_tokens bigint[], lease bigint, room integer,
  start bigint, served bytea[], spacing bigint, slack bigint,
  out unsettled integer[], out unrenewed integer[], out reached bigint, out next_due bigint,
  out ids bytea[], out seqs bigint[], out tokens bigint[], out keys bytea[],
  out payloads bytea[], out attempt_counts integer[], out ages bigint[], out lanes bytea[],
  out paused boolean)
language plpgsql as '
begin
  if current_setting(''transaction_isolation'') <> ''read committed'' then
    commit;
    set transaction isolation level read committed;
  end if;
  select * into unsettled, unrenewed, reached, next_due, ids, seqs, tokens, keys, payloads,
      attempt_counts, ages, lanes, paused
    from synod_task_serve(q, settled_ids, settled_tokens, kinds, delays, notes, renewed_ids,
      renewed_tokens, lease, room, start, served, spacing, slack);
  commit;
end ';

-- Replaces the state of a schedule, and adds a task unless q is null. Returns 1, or 0 if the
-- revision has changed. Revisions follow the clock, so that they also rise after a deletion.
create or replace function synod_task_reschedule(its_name text, seen bigint, new_state bytea,
  q text, task_id bytea, task_key bytea, content bytea, delay bigint) returns integer
language plpgsql volatile as '
declare
  clock bigint := synod_task_micros(clock_timestamp() - timestamptz ''epoch'');
begin
  if seen = 0 then
    insert into synod_task_schedule values (its_name, clock, new_state) on conflict do nothing;
  else
    update synod_task_schedule set revision = greatest(revision + 1, clock), state = new_state
      where name = its_name and revision = seen;
  end if;
  if not found then
    return 0;
  elsif q is not null then
    perform synod_task_add(q, task_id, task_key, content, delay);
  end if;
  return 1;
end ';

-- For each queue, the time until a poll can find work, and the age of its oldest finished task.
create or replace function synod_task_outlook(names text[])
returns table (name text, next_due bigint, finished bigint)
language plpgsql stable
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as '
declare
  asked timestamptz := clock_timestamp();
begin
  return query select q,
      case when (select c.paused_at from synod_task_control c where c.queue = q) is null then
        (select synod_task_micros(t.due_at - asked) from synod_task t
          where t.queue = q and t.listed and (t.lease_end is null or t.lease_end <= asked)
          order by t.due_at, t.seq limit 1) end,
      (select synod_task_micros(asked - t.due_at) from synod_task t
        where t.queue = q and t.state > 1 and not t.listed order by t.due_at limit 1)
    from unnest(names) q;
end ';

-- A role that could not read the new tables would ignore pauses, so each role receives the
-- privileges that it has on the task table and its functions.
do '
declare
  tasks record;
  held record;
begin
  select c.* into tasks from pg_class c where c.reltype = pg_typeof(null::synod_task);
  for held in
    select a.privilege_type, a.grantee, format(''table %s, %s'',
        pg_typeof(null::synod_task_control), pg_typeof(null::synod_task_schedule)) as object
      from aclexplode(coalesce(tasks.relacl, acldefault(''r'', tasks.relowner))) a
      where a.privilege_type in (''SELECT'', ''INSERT'', ''UPDATE'', ''DELETE'')
    union
    select a.privilege_type, a.grantee, format(''routine %s'', added.oid::regprocedure)
      from pg_proc released, pg_proc added,
        aclexplode(coalesce(released.proacl, acldefault(''f'', released.proowner))) a
      where released.pronamespace = tasks.relnamespace and released.proname = ''synod_task_exchange''
        and added.pronamespace = tasks.relnamespace and added.proname ~ (''^'' || ''synod_task_''
          || ''(add_to_lane|admit|lanes|take|claim_.+|serve|dispatch|reschedule|outlook)$'')
  loop
    execute format(''grant %s on %s to %s'', held.privilege_type, held.object,
      case when held.grantee = 0 then ''public'' else held.grantee::regrole::text end);
  end loop;
end ';

-- Gives the insert trigger of task-sequences.sql a function that knows the name of its sequence,
-- because a search of the catalog for each statement slows every addition.
-- The trigger keeps its name, so instances of earlier versions leave it in place.
--
-- Only speed depends on this script. It changes nothing if the role does not own the trigger's
-- function, the sequence has another name, or the table stays locked for 100 ms.
do '
declare
  function_owner regrole;
  previous_timeout text := current_setting(''lock_timeout'');
begin
  -- Replacing a trigger would undo DISABLE TRIGGER and ENABLE ALWAYS TRIGGER.
  select p.proowner into function_owner
    from pg_class c join pg_trigger t on t.tgrelid = c.oid join pg_proc p on p.oid = t.tgfoid
    where c.reltype = pg_typeof(null::synod_task) and t.tgname = ''synod_task_advance_seq''
      and t.tgenabled = ''O'' and p.proname = ''synod_task_advance''
      and pg_has_role(p.proowner, ''usage'');
  if not found or pg_get_serial_sequence(pg_typeof(null::synod_task)::text, ''seq'')
      not like ''%.synod_task_seq_seq'' then
    return;
  end if;
  set local lock_timeout = ''100ms'';

  -- The body contains no OID and no schema, because a restore or a rename would change them. If the
  -- sequence is behind or has been renamed, the function continues like the one that it replaces.
  create or replace function synod_task_advance_seq() returns trigger
  language plpgsql volatile security definer set search_path = pg_catalog, pg_temp as $body$
  begin
    if nextval(to_regclass(quote_ident(tg_table_schema) || ''.synod_task_seq_seq''))
        >= date_part(''epoch'', clock_timestamp()) * 1000000 - 100000 then
      return null;
    end if;
    declare
      numbers regclass := pg_get_serial_sequence(tg_relid::regclass::text, ''seq'');
      clock bigint := date_part(''epoch'', clock_timestamp()) * 1000000;
    begin
      perform pg_advisory_xact_lock(1398361679, numbers::oid::integer);
      if nextval(numbers) < clock - 100000 then
        perform setval(numbers, clock);
      end if;
      -- Rolling back the block releases the lock at once, and does not undo setval.
      raise sqlstate ''SYNRB'';
    exception when sqlstate ''SYNRB'' then
      return null;
    end;
  end $body$;
  execute format(''alter function synod_task_advance_seq() owner to %s'', function_owner);
  create or replace trigger "synod_task_advance_seq" before insert on synod_task
    for each statement execute function synod_task_advance_seq();
  perform set_config(''lock_timeout'', previous_timeout, true);
exception when others or query_canceled then
  raise notice ''The task table keeps its slower insert trigger until the next start. Cause: %'',
    sqlerrm;
end ';
delete from synod_floor;
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (decode('736167612f6f726465722f3137', 'hex'), decode('010005706169643f0007464f52574152440000000000000002003c77616974696e672070616964206362373736336530373538363338343420313833303637363037363033342063656e74733d696e743d213d20656e640018737465702073696e63652031373939303533363735393933000000017200020008637573746f6d65727300000004c385736100097061696443656e74736e00000000000000006b', 'hex'), 1799053676069114, 2880553854688325776, -8437548085329235247, false, 7258118400000000, 316224000000000);
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (decode('736167612f73616c652f3137', 'hex'), decode('01000470617921000e5041524b45445f464f52574152440000000000327061793a206a6176612e696f2e494f457863657074696f6e3a2073616c657e6264743974323862376f62682f31372f7061790003001f72756e206264743974323862376f626820776974682076657273696f6e20310018737465702073696e636520313739393035333637363536380029616374696f6e732073696e6365203137393930353336373635363820313739393035333637363536387fffffff720001000563656e74736e00000000000000056b', 'hex'), 1799053676594226, -8079568037283013299, 3780405161236859634, false, 7258118400000000, 316224000000000);
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (decode('73746f72652d6964', 'hex'), decode('61666363666666633963643862666462', 'hex'), 1799053676622237, 6822641233145154109, -1122303810919461028, false, 7258118400000000, 316224000000000);
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (decode('6964656d706f74656e63792f34333266613836373666656566656664386633323562386235643263353438313431306138663935623061316165623866656433366238303037633438633163', 'hex'), decode('029cafa24bb2657727b157259f93aa642600666d9e9f8b0c2acb6719af09f895230400403365393532343339363533303432303335303538623932373462313664653233646465323038636561316638383830313231383931333235383637656238373801000674656e616e7400066368617267650007756e6b6e6f776e0000000001a2dff4903a', 'hex'), 1799053676633399, 4132101214632112538, 6118573163695839080, false, 7258118400000000, 86400000000);
insert into synod_floor values (0, 7258118400000000);
insert into synod_task values (1799053675677698, 1799053675829214, '2027-01-04 09:07:55.7415+00', '2027-01-04 09:07:55.7415+00', '2027-01-04 09:07:55.847768+00', null, 1, 1, 0, false, 'mail', decode('64656164', 'hex'), decode('626c6f636b6564', 'hex'), decode('6e6f2073756368206164647265737320255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', 'hex'), decode('0100067265636f726400000001000000000012720001000474657874730000000464656164', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053675797861, 0, '2027-01-04 09:07:55.795999+00', '2027-01-04 09:07:55.795999+00', '2027-01-04 09:07:55.795999+00', null, 0, 0, 1, false, 'mail', decode('6166746572207468652064656164', 'hex'), decode('626c6f636b6564', 'hex'), null, decode('0100067265636f72640000000100000000001c720001000474657874730000000e6166746572207468652064656164', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053675911478, 0, '2027-01-04 09:07:55.908296+00', '2027-01-04 09:07:55.908296+00', '2027-01-04 09:07:55.908296+00', null, 0, 0, null, true, 'mail', decode('70656e64696e67', 'hex'), null, null, decode('0100067265636f726400000001000000000015720001000474657874730000000770656e64696e67', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053675911480, 0, '2027-01-04 09:07:55.926756+00', '2027-01-04 09:07:55.926756+00', '2027-01-04 09:07:55.926756+00', null, 0, 0, 1, true, 'mail', decode('6669727374', 'hex'), decode('20255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', 'hex'), null, decode('0100067265636f72640000000100000000001372000100047465787473000000056669727374', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053675911482, 0, '2027-01-04 09:07:55.94145+00', '2027-01-04 09:07:55.94145+00', '2027-01-04 09:07:55.94145+00', null, 0, 0, 1, true, 'mail', decode('7365636f6e64', 'hex'), decode('20255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', 'hex'), null, decode('0100067265636f72640000000100000000001472000100047465787473000000067365636f6e64', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676048724, 0, '2027-01-04 09:07:56.088406+00', '2027-01-04 09:07:56.088406+00', '2027-01-04 09:07:56.088406+00', null, 0, 0, null, true, 'lanes', decode('6c6f77', 'hex'), null, null, decode('0100067265636f72640000000100000000001172000100047465787473000000036c6f77', 'hex'), decode('353035', 'hex'), '2027-01-04 09:07:56.088406+00');
insert into synod_task values (1799053676048726, 0, '2027-01-04 09:07:56.100577+00', '2027-01-04 09:07:56.100577+00', '2027-01-04 09:07:56.100577+00', null, 0, 0, null, true, 'lanes', decode('706c61696e', 'hex'), null, null, decode('0100067265636f7264000000010000000000137200010004746578747300000005706c61696e', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676048728, 0, '2027-01-04 09:07:56.110382+00', '2027-01-04 09:07:56.110382+00', '2027-01-04 09:07:56.110382+00', null, 0, 0, null, true, 'lanes', decode('6131', 'hex'), null, null, decode('0100067265636f72640000000100000000001072000100047465787473000000026131', 'hex'), decode('34393961', 'hex'), '2027-01-04 09:07:56.110382+00');
insert into synod_task values (1799053676048730, 0, '2027-01-04 09:07:56.119758+00', '2027-01-04 09:07:56.119758+00', '2027-01-04 09:07:56.119758+00', null, 0, 0, null, true, 'lanes', decode('6132', 'hex'), null, null, decode('0100067265636f72640000000100000000001072000100047465787473000000026132', 'hex'), decode('34393961', 'hex'), '2027-01-04 09:07:56.119758+00');
insert into synod_task values (1799053676048732, 0, '2027-01-04 09:07:56.136341+00', '2027-01-04 09:07:56.136341+00', '2027-01-04 09:07:56.136341+00', null, 0, 0, null, true, 'lanes', decode('6231', 'hex'), null, null, decode('0100067265636f72640000000100000000001072000100047465787473000000026231', 'hex'), decode('3439396220255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', 'hex'), '2027-01-04 09:07:56.136341+00');
insert into synod_task values (1799053676151080, 0, '2027-01-04 09:07:56.159878+00', '2027-01-04 09:07:56.159878+00', '2027-01-04 09:07:56.159878+00', null, 0, 0, null, true, 'lanes', decode('757267656e74', 'hex'), null, null, decode('0100067265636f7264000000010000000000147200010004746578747300000006757267656e74', 'hex'), decode('343931', 'hex'), '2027-01-04 09:07:56.159878+00');
insert into synod_task values (1799053676151082, 0, '2027-01-04 09:07:56.169881+00', '2027-01-04 09:07:56.169881+00', '2027-01-04 09:07:56.169881+00', null, 0, 0, null, true, 'paused', decode('68656c64', 'hex'), null, null, decode('0100067265636f726400000001000000000012720001000474657874730000000468656c64', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676151086, 0, '2027-01-04 09:07:56.200078+00', '2027-01-04 09:07:56.200078+00', '2027-01-04 09:07:56.200078+00', null, 0, 0, null, true, 'limited', decode('657863657373', 'hex'), null, null, decode('0100067265636f7264000000010000000000147200010004746578747300000006657863657373', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676374922, 0, '2027-01-04 09:07:56.37314+00', '2027-01-04 09:07:56.37314+00', '2027-01-04 09:07:56.37314+00', null, 0, 0, null, true, 'notes', decode('31', 'hex'), null, null, decode('0100067265636f72640000000200000000000f7b2274657874223a22c3857361227d', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053675911484, 0, '2027-01-04 09:07:55.954855+00', '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', null, 0, 0, null, true, 'mail', decode('64656c61796564', 'hex'), null, null, decode('0100067265636f726400000001000000000015720001000474657874730000000764656c61796564', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676048722, 0, '2027-01-04 09:07:56.046997+00', '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', null, 0, 0, null, true, 'saga/order', decode('74696d65722f636237373633653037353836333834342f3137', 'hex'), null, null, decode('010004736167610000000100000000002300023137000574696d6572000470616964001063623737363365303735383633383434', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676151078, 0, '2027-01-04 09:07:56.149359+00', '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', null, 0, 0, null, true, 'lanes', decode('64656c61796564', 'hex'), null, null, decode('0100067265636f726400000001000000000015720001000474657874730000000764656c61796564', 'hex'), decode('343931', 'hex'), '2027-01-04 09:07:56.149359+00');
insert into synod_task values (1799053675797863, 1799053675895685, '2027-01-04 09:07:55.866613+00', '2027-01-04 09:07:55.866613+00', '2027-01-04 09:07:55.866613+00', '2200-01-01 00:00:00+00', 1, 0, null, true, 'mail', decode('72756e6e696e67', 'hex'), null, null, decode('0100067265636f726400000001000000000015720001000474657874730000000772756e6e696e67', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676151084, 1799053676222830, '2027-01-04 09:07:56.18941+00', '2027-01-04 09:07:56.18941+00', '2027-01-04 09:07:56.18941+00', '2200-01-01 00:00:00+00', 1, 0, null, true, 'limited', decode('7065726d6974746564', 'hex'), null, null, decode('0100067265636f72640000000100000000001772000100047465787473000000097065726d6974746564', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676374924, 0, '2027-01-04 09:07:56.437624+00', '2027-01-04 09:07:56.437624+00', '2027-01-04 09:07:56.437624+00', null, 0, 0, null, true, 'billing', decode('62696c6c696e6740323032302d30312d30325430303a30303a30305a', 'hex'), null, null, decode('0100067265636f7264000000010001001273796e6f642e706572696f642e73746172740014323032302d30312d30315430303a30303a30305a0000004872000300087363686564756c65730000000762696c6c696e67000b7363686564756c656441747300000014323032302d30312d30325430303a30303a30305a00066d616e75616c66', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task values (1799053676486284, 1799053676502848, '2027-01-04 09:07:56.484555+00', '2027-01-04 09:07:56.484555+00', '2027-01-04 09:07:56.543601+00', null, 1, 1, null, false, 'charges', decode('3137', 'hex'), null, decode('6465762e73796e6f642e7061747465726e732e7461736b2e5461736b52656a6563746564457863657074696f6e3a2034623362323432632d313732302d346432312d386137652d656634373465363266356635', 'hex'), decode('02000d333366366e3279687867326a34000000000000000000067265636f726400000001000000000013720001000563656e74736e0000000000000005', 'hex'), decode('353030', 'hex'), '1970-01-01 00:00:00+00');
insert into synod_task_control values ('paused', '2027-01-04 09:07:56.180557+00', decode('c3857361', 'hex'), 0);
insert into synod_task_control values ('limited', null, null, 7258118400000000);
insert into synod_task_schedule values ('synod/heartbeat/355088e7a2078ad4', 1799053676280017, decode('01000001a2dff48eeb00022cc4f4d40ced70d67f26104f77a7ce47', 'hex'));
insert into synod_task_schedule values ('nightly', 1799053676295140, decode('0100076e696768746c790000000b6576657279205054323448000355544300000699e991a800800000000000000000064c41544553540004534b49500002636f766572656421000001a2dff48eeb000001a2dff48eeb00000699e991a800000000800000000000000000000000000000008000000000000000', 'hex'));
insert into synod_task_schedule values ('reports/future', 1799053676314636, decode('0100077265706f72747300270100067265636f7264000000010000000000147200010004746578747300000006667574757265000b6576657279205054323448000355544300000699e991a800800000000000000000064c41544553540004534b49500002636f766572656421000001a2dff48f10000001a2dff48f1000000699e991a800000000800000000000000000000000000000008000000000000000', 'hex'));
insert into synod_task_schedule values ('reports/due', 1799053676360346, decode('0100077265706f72747300240100067265636f7264000000010000000000117200010004746578747300000003647565000a6576657279205054315300035554438000000000000000800000000000000000064c41544553540004534b49500002636f766572656421000001a2dff48f42000001a2dff48f42000001a2dff491c8000000800000000000000000000000000000008000000000000000', 'hex'));
insert into synod_task_schedule values ('synod/heartbeat/d0da440e8aaf8ba2', 1799053676398078, decode('01000001a2dff48f650001a637e611245043c4', 'hex'));
insert into synod_task_schedule values ('billing', 1799053676436577, decode('01000762696c6c696e670000000b657665727920505432344800035554430000016f5e66e8000000016f645cc90000064c41544553540004534b49500002636f7665726564210000016f638d44000000016f638d440080000000000000000000000000016f638d440000000000000000010000016f5e66e800', 'hex'));
select setval('synod_task_seq_seq', max(seq)), setval('synod_task_token_seq', max(token)) from synod_task;
