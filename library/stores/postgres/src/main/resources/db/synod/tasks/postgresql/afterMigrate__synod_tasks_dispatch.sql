-- Generated from task-dispatch.sql by PostgresTaskMigrationTest. Do not edit.
--
-- For Flyway, this is a callback, because a migration in its history would fail the validation
-- of an earlier release. It runs after every migrate, and locks the table only if its objects
-- are missing. The store works without them, so an obstacle does not fail the upgrade.
do $install$
begin
set local lock_timeout = '2s';
perform pg_advisory_xact_lock(1398361679, 'synod_task'::regclass::oid::integer);
if exists (select from pg_proc p join pg_class c on c.relnamespace = p.pronamespace
    where c.oid = 'synod_task'::regclass and p.proname = 'synod_task_outlook') then
  return;
end if;

-- Priorities, tenants, pauses, rate limits and schedules. Run this script after the one that
-- creates the task table, as the table's owner. It can be run again at any time.
--
-- Earlier versions keep working, and claim the tasks of all lanes in the order of synod_task_due.

-- Writers wait while the indexes are built, so a large table must be prepared by hand.
do $$
declare
  tasks regclass := (select typrelid from pg_type where oid = pg_typeof(null::synod_task));
  valid boolean[] := array(select indisvalid from pg_index join pg_class on oid = indexrelid
    where indrelid = tasks and relname in ('synod_task_lane', 'synod_task_pending'));
begin
  if false = any(valid) or (cardinality(valid) < 2 and pg_relation_size(tasks) > 1e9) then
    raise object_not_in_prerequisite_state using message = 'the table exceeds 1 GB or has an'
      || ' invalid index; add the columns of the script, and create its two indexes CONCURRENTLY';
  end if;
end $$;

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
language plpgsql volatile as $$
declare
  added timestamptz := clock_timestamp();
  due timestamptz := added + delay * interval '1 microsecond';
  place smallint := case when task_key is not null then 1 end;
begin
  if current_setting('transaction_isolation') = 'read committed' then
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
    perform set_config('synod.duplicate', 'on', true);
    return null;
  end;
end $$;

-- Releases the keys of finished tasks, and admits due tasks to their lanes.
--   woken  the tasks that were listed again
--   more   whether pending tasks may be left
create or replace function synod_task_admit(q text, start bigint, out woken tid[], out more boolean)
language plpgsql volatile as $$
declare
  began timestamptz := clock_timestamp();
  lowest timestamptz := timestamptz 'epoch' + start * interval '1 microsecond';
  waiting tid[];
  finished tid[];
begin
  select array_agg(c.place) filter (where c.state = 0),
      array_agg(c.place) filter (where c.state > 0), count(*) = 1000
    into waiting, finished, more
    from (select t.ctid as place, t.state from synod_task t
      where t.queue = q and t.due_at between lowest and began
        and t.listed and (t.state > 0 or (t.lane <> '500' and t.due_at > t.admitted_at))
      order by t.due_at nulls first limit 1000 for no key update skip locked) c;
  if waiting is not null then
    update synod_task set admitted_at = due_at where ctid = any(waiting);
  end if;
  if finished is not null then
    perform synod_task_lock_keys(q);
    select c.woken into woken from synod_task_choose(q, finished, 0, 0) c;
  end if;
end $$;

-- Returns the first lanes with admitted tasks that are above one bound and not above the other.
create or replace function synod_task_lanes(q text, low bytea, high bytea, most integer)
returns bytea[] language plpgsql volatile as $$
begin
  return array(
    with recursive seen(lane, n) as (
      select low, 0
      union all
      select (select t.lane from synod_task t
          where t.queue = q and t.lane > s.lane and t.lane <= high
            and t.listed and t.state = 0 and (t.lane = '500' or t.due_at <= t.admitted_at)
          order by t.lane, t.due_at nulls first limit 1), s.n + 1
        from seen s where s.lane is not null and s.n < most)
    select lane from seen where n > 0 and lane is not null);
end $$;

-- One turn of each of the given lanes: leases up to a share of its tasks. A task that is behind
-- another of its key is unlisted, and its lane is searched again with a larger batch. A lane passes
-- only about a hundred tasks, so that the others need not wait.
--   claimed  in the order of the lanes
--   busy     the lanes that may have further tasks to claim
--   woke     whether a task of any lane was listed again
create or replace function synod_task_take(q text, lanes bytea[], share integer,
  lease bigint, began timestamptz, inout bytes bigint,
  out claimed tid[], out passed integer, out busy bytea[], out woke boolean)
language plpgsql volatile as $$
declare
  searched bytea[] := lanes;
  extra integer := 0;
  places tid[];
  chosen tid[] := '{}';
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
            and t.listed and t.state = 0 and (t.lane = '500' or t.due_at <= t.admitted_at)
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
        lease_end = clock_timestamp() + lease * interval '1 microsecond',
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
end $$;

-- Claims by priority and tenant. The lanes of one priority share their first three bytes. They are
-- visited once in a circle that begins after the worker's last lane, in groups among which the
-- remaining room is divided. What is left then goes to the lanes that used their whole share. Like
-- synod_task_claim, one call passes about 2,000 tasks and returns about 8 MB.
--   claimed  in the order in which the lanes were served
create or replace function synod_task_claim_lanes(
  q text, lease bigint, room integer, served bytea[], out claimed tid[], out next_due bigint)
language plpgsql volatile as $$
declare
  began timestamptz := clock_timestamp();
  -- This byte does not occur in UTF-8.
  above constant bytea := decode('ff', 'hex');
  bytes bigint := 8000000;
  passed integer := 0;
  top bytea := '';
  level bytea;
  origin bytea;
  ahead bytea;
  behind bytea;
  lanes bytea[];
  more bytea[];
  busy bytea[];
  turn record;
begin
  claimed := '{}';
  loop
    level := substr((synod_task_lanes(q, top, above, 1))[1], 1, 3);
    exit when level is null;
    -- The lane of the tasks without a tenant equals the level, so the search begins below it.
    behind := top;
    top := level || above;
    origin := coalesce((select s from unnest(served) s where s >= level and s < top limit 1), top);
    ahead := origin;
    busy := '{}';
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
end $$;

-- Claims in the order of the due times while a queue uses only the default lane, which is cheaper
-- and can continue from a position.
create or replace function synod_task_claim_next(
  q text, lease bigint, room integer, start bigint, woken tid[], served bytea[],
  out claimed tid[], out reached bigint, out next_due bigint)
language plpgsql volatile as $$
declare
  admitted record;
begin
  select * into admitted from synod_task_admit(q, start);
  if (select t.lane from synod_task t where t.queue = q and t.lane < '500'
        and t.listed and t.state = 0 and (t.lane = '500' or t.due_at <= t.admitted_at)
        order by t.lane, t.due_at nulls first limit 1) is null
      and (select t.lane from synod_task t where t.queue = q and t.lane > '500'
        and t.listed and t.state = 0 and (t.lane = '500' or t.due_at <= t.admitted_at)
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
end $$;

-- Claims within a rate limit; the class RateLimit describes the algorithm. The lock on the keys
-- also guards the permits, because a second lock could be taken in either order.
create or replace function synod_task_claim_permitted(
  q text, lease bigint, room integer, start bigint, woken tid[], served bytea[],
  spacing bigint, slack bigint, out claimed tid[], out reached bigint, out next_due bigint)
language plpgsql volatile as $$
declare
  clock bigint;
  permit bigint;
begin
  perform synod_task_lock_keys(q);
  clock := synod_task_micros(clock_timestamp() - timestamptz 'epoch');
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
end $$;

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
  set plan_cache_mode = force_generic_plan as $$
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
end $$;

-- Like synod_task_poll, with lanes, pauses and rate limits.
create or replace procedure synod_task_dispatch(
  q text, settled_ids bytea[], settled_tokens bigint[], kinds integer[], delays bigint[],
  notes bytea[], renewed_ids bytea[], renewed_tokens bigint[], lease bigint, room integer,
  start bigint, served bytea[], spacing bigint, slack bigint,
  out unsettled integer[], out unrenewed integer[], out reached bigint, out next_due bigint,
  out ids bytea[], out seqs bigint[], out tokens bigint[], out keys bytea[],
  out payloads bytea[], out attempt_counts integer[], out ages bigint[], out lanes bytea[],
  out paused boolean)
language plpgsql as $$
begin
  if current_setting('transaction_isolation') <> 'read committed' then
    commit;
    set transaction isolation level read committed;
  end if;
  select * into unsettled, unrenewed, reached, next_due, ids, seqs, tokens, keys, payloads,
      attempt_counts, ages, lanes, paused
    from synod_task_serve(q, settled_ids, settled_tokens, kinds, delays, notes, renewed_ids,
      renewed_tokens, lease, room, start, served, spacing, slack);
  commit;
end $$;

-- Replaces the state of a schedule, and adds a task unless q is null. Returns 1, or 0 if the
-- revision has changed. Revisions follow the clock, so that they also rise after a deletion.
create or replace function synod_task_reschedule(its_name text, seen bigint, new_state bytea,
  q text, task_id bytea, task_key bytea, content bytea, delay bigint) returns integer
language plpgsql volatile as $$
declare
  clock bigint := synod_task_micros(clock_timestamp() - timestamptz 'epoch');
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
end $$;

-- For each queue, the time until a poll can find work, and the age of its oldest finished task.
create or replace function synod_task_outlook(names text[])
returns table (name text, next_due bigint, finished bigint)
language plpgsql stable
  set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
  set enable_hashjoin = off set enable_mergejoin = off set jit = off
  set plan_cache_mode = force_generic_plan as $$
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
end $$;

-- A role that could not read the new tables would ignore pauses, so each role receives the
-- privileges that it has on the task table and its functions.
do $$
declare
  tasks record;
  held record;
begin
  select c.* into tasks from pg_class c where c.reltype = pg_typeof(null::synod_task);
  for held in
    select a.privilege_type, a.grantee, format('table %s, %s',
        pg_typeof(null::synod_task_control), pg_typeof(null::synod_task_schedule)) as object
      from aclexplode(coalesce(tasks.relacl, acldefault('r', tasks.relowner))) a
      where a.privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
    union
    select a.privilege_type, a.grantee, format('routine %s', added.oid::regprocedure)
      from pg_proc released, pg_proc added,
        aclexplode(coalesce(released.proacl, acldefault('f', released.proowner))) a
      where released.pronamespace = tasks.relnamespace and released.proname = 'synod_task_exchange'
        and added.pronamespace = tasks.relnamespace and added.proname ~ ('^' || 'synod_task_'
          || '(add_to_lane|admit|lanes|take|claim_.+|serve|dispatch|reschedule|outlook)$')
  loop
    execute format('grant %s on %s to %s', held.privilege_type, held.object,
      case when held.grantee = 0 then 'public' else held.grantee::regrole::text end);
  end loop;
end $$;

-- Qualifies the names in the functions, so that they do not depend on the search_path.
do '
declare
  f record;
begin
  for f in select p.oid, p.prosrc from pg_proc p join pg_namespace n on n.oid = p.pronamespace
      where n.nspname = current_schema() and starts_with(p.proname, ''synod_task_'') loop
    execute replace(pg_get_functiondef(f.oid), f.prosrc, regexp_replace(f.prosrc,
      ''(?<![[:alnum:]_."''''-])(?=synod_)'', ''"'' || current_schema() || ''".'', ''g''));
  end loop;
end';

exception when others or query_canceled then
  raise warning 'synod_task was not upgraded. Tasks still run, but priorities, tenants,'
    ' pauses, rate limits and recurring tasks are unavailable. As the table''s owner, run'
    ' afterMigrate__synod_tasks_dispatch.sql in a session without timeouts. For a large'
    ' table, first run its ALTER TABLE, and its CREATE INDEX statements with CONCURRENTLY.'
    ' Cause: %', sqlerrm;
end $install$;
