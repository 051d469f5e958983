DELIMITER //

-- Entries of the coordination store. Instants: microseconds of the server's clock, UTC.
create table if not exists synod_entry (
  entry_key varbinary(512) not null primary key, -- UTF-8: bytes sort as code points do
  entry_value mediumblob not null,
  revision bigint not null,
  nonce_high bigint not null,
  nonce_low bigint not null,
  released boolean not null,
  lease_end bigint not null,
  retention bigint not null,
  forgettable_at bigint generated always as (lease_end + retention) stored,
  index synod_entry_due (released, lease_end, entry_key),
  index synod_entry_forgettable (forgettable_at, entry_key)
) engine = InnoDB row_format = dynamic
//

-- The floor, in a single row: an upper bound of the revisions of all deleted entries. New entries
-- get greater revisions.
create table if not exists synod_floor (
  id tinyint not null primary key,
  revision bigint not null
) engine = InnoDB
//

insert ignore into synod_floor (id, revision) values (0, 0)
//

-- Applies one operation. It returns one row: the outcome, the server's time, and the current entry.
--   in_guard     'free', 'owner' (in_guard_high, _low, _revision) or 'revision' (in_guard_revision)
--   in_mutation  'put' (in_value, in_lease, in_retention), 'renew' (in_lease) or 'release'
--   in_joined    whether it runs in the caller's transaction; otherwise it commits one of its own
--
-- It decides without a lock, so a refused operation neither writes nor waits. A write is
-- conditional on the revision and the lease end that were read. If another operation has changed
-- them meanwhile, the procedure reads the row and decides again.
create procedure synod_apply (
  in_key varbinary(512),
  in_nonce_high bigint,
  in_nonce_low bigint,
  in_guard varchar(8),
  in_guard_high bigint,
  in_guard_low bigint,
  in_guard_revision bigint,
  in_mutation varchar(8),
  in_value mediumblob,
  in_lease bigint,
  in_retention bigint,
  in_joined boolean
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare now_micros, floor_revision bigint;
  declare old_value, new_value mediumblob;
  declare old_revision, old_high, old_low, old_end, old_retention bigint;
  declare new_revision, new_high, new_low, new_end, new_retention bigint;
  declare old_released, new_released, is_held, is_repeated, holds boolean;
  declare is_decided, is_applied boolean default false;

  declare exit handler for sqlexception
  begin
    if not in_joined then
      rollback and no chain;
    end if;
    resignal;
  end;

  if not in_joined then
    set transaction isolation level read committed;
    start transaction read write;
  end if;

  repeat
    set floor_revision = null;
    select timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)), f.revision,
        e.entry_value, e.revision, e.nonce_high, e.nonce_low, e.released, e.lease_end, e.retention
      into now_micros, floor_revision,
        old_value, old_revision, old_high, old_low, old_released, old_end, old_retention
      from synod_floor f left join synod_entry e on e.entry_key = in_key;
    if floor_revision is null then
      signal sqlstate '42S02'
        set message_text = 'synod_floor has no row; expected the one of the schema script';
    end if;

    set is_held = old_revision is not null and not old_released and now_micros < old_end;
    set is_repeated = old_revision is not null
      and old_high = in_nonce_high and old_low = in_nonce_low
      and ((in_mutation = 'put' and not old_released)
        or (in_mutation = 'release' and old_released));
    set holds = case in_guard
      when 'free' then not is_held
      when 'owner' then is_held and old_high = in_guard_high and old_low = in_guard_low
        and old_revision = in_guard_revision
      else coalesce(old_revision, 0) = in_guard_revision
    end;

    if is_repeated or not holds then
      set is_decided = true, is_applied = is_repeated;
    else
      set new_value = old_value, new_revision = old_revision, new_high = old_high,
        new_low = old_low, new_released = false, new_retention = old_retention;
      if in_mutation = 'renew' then
        set new_end = greatest(old_end, now_micros + in_lease);
      else
        set new_revision = greatest(coalesce(old_revision, 0) + 1, floor_revision + 1, now_micros),
          new_high = in_nonce_high, new_low = in_nonce_low;
        if in_mutation = 'put' then
          set new_value = in_value, new_end = now_micros + in_lease, new_retention = in_retention;
        else
          set new_value = '', new_released = true, new_end = now_micros;
        end if;
      end if;

      if old_revision is null then
        -- If another client has inserted the row first, this changes nothing. The next iteration
        -- reads the row again, and its nonce shows who inserted it.
        insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released,
            lease_end, retention)
          values (in_key, new_value, new_revision, new_high, new_low, new_released, new_end,
            new_retention)
          on duplicate key update synod_entry.revision = synod_entry.revision;
        -- Between the read of the floor and the insert, other clients may have written and released
        -- this key, and a clean-up may have deleted it. The row lock now blocks them, so read the
        -- floor again and raise the revision above it.
        select revision into floor_revision from synod_floor;
        if floor_revision >= new_revision then
          update synod_entry set revision = floor_revision + 1
            where entry_key = in_key and revision = new_revision
              and nonce_high = in_nonce_high and nonce_low = in_nonce_low;
        end if;
      elseif new_revision = old_revision and new_end = old_end then
        -- A renewal that does not extend the lease writes nothing. It locks the row, so that the
        -- state that it read stays valid until the commit.
        select count(*) = 1 into is_decided from synod_entry
          where entry_key = in_key and revision = old_revision and lease_end = old_end
          for update;
        set is_applied = is_decided;
      else
        update synod_entry
          set entry_value = new_value, revision = new_revision, nonce_high = new_high,
            nonce_low = new_low, released = new_released, lease_end = new_end,
            retention = new_retention
          where entry_key = in_key and revision = old_revision and lease_end = old_end;
        if row_count() = 1 then
          set is_decided = true, is_applied = true, old_value = new_value,
            old_revision = new_revision, old_high = new_high, old_low = new_low,
            old_released = new_released, old_end = new_end, old_retention = new_retention;
        end if;
      end if;
    end if;
  until is_decided end repeat;

  if not in_joined then
    commit and no chain;
  end if;
  select is_applied, now_micros, in_key as entry_key, old_value as entry_value,
    old_revision as revision, old_high as nonce_high, old_low as nonce_low,
    old_released as released, old_end as lease_end, old_retention as retention;
end
//

-- Deletes up to in_limit entries whose retention is over, and raises the floor to their greatest
-- revision. It skips rows that other transactions have locked, and returns the number of deleted
-- entries.
create procedure synod_forget (in_limit integer, in_joined boolean)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare forgotten_key varbinary(512);
  declare forgotten_revision, greatest_revision bigint default 0;
  declare forgotten integer default 0;
  declare at_end boolean default false;
  declare forgettable cursor for
    select entry_key, revision from synod_entry
      where forgettable_at <= timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))
      order by forgettable_at, entry_key limit in_limit
      for update skip locked;
  declare continue handler for not found set at_end = true;
  declare exit handler for sqlexception
  begin
    if not in_joined then
      rollback and no chain;
    end if;
    resignal;
  end;

  if not in_joined then
    set transaction isolation level read committed;
    start transaction read write;
  end if;
  open forgettable;
  fetch forgettable into forgotten_key, forgotten_revision;
  while not at_end do
    delete from synod_entry where entry_key = forgotten_key;
    set greatest_revision = greatest(greatest_revision, forgotten_revision),
      forgotten = forgotten + 1;
    fetch forgettable into forgotten_key, forgotten_revision;
  end while;
  close forgettable;
  if forgotten > 0 then
    update synod_floor set revision = greatest(revision, greatest_revision);
  end if;
  if not in_joined then
    commit and no chain;
  end if;
  select forgotten;
end
//
DELIMITER //

-- The IDs and payloads of the tasks. Workers never lock these rows, so the lock that a duplicate ID
-- takes does not delay them. The ID is the primary key, because InnoDB locks a gap when it checks
-- any other unique index. Text: UTF-8. Instants: microseconds of the server's clock, UTC.
create table if not exists synod_task_payload (
  queue varbinary(100) not null,
  task_id varbinary(600) not null,
  seq bigint not null auto_increment,
  duplicates bigint not null default 0, -- a change makes the row visible to an older snapshot
  payload mediumblob not null,
  primary key (queue, task_id),
  key by_seq (seq)
) engine = InnoDB row_format = dynamic
//

-- The states of the tasks.
create table if not exists synod_task (
  seq bigint not null primary key,
  queue varbinary(100) not null,
  task_id varbinary(600) not null,
  task_key varbinary(600),
  line_key varbinary(600), -- the key, while the task has a place in its order
  follows boolean not null default true, -- false for the head of a key
  state varchar(9) character set ascii not null default 'WAITING',
  attempts integer not null default 0,
  token bigint not null default 0,
  added_at bigint not null,
  since bigint not null, -- when the task was first due, or when it finished
  due_at bigint not null, -- when the task is due, or its lease expires
  wake_at bigint, -- when a poll has to look at the row; negative if the task has left its line
  note mediumblob not null,
  payload_bytes integer not null,
  key by_wake (queue, wake_at, seq),
  key by_line (queue, line_key, follows, seq),
  key by_state (queue, state, seq),
  key by_since (queue, state, since)
) engine = InnoDB row_format = dynamic
//

-- One row for each queue that has been polled: the lock of its polls, and its latest token.
create table if not exists synod_task_queue (
  queue varbinary(100) not null primary key,
  token bigint not null
) engine = InnoDB
//

-- Adds a task in the caller's transaction, or in its own if there is none. It writes both rows or
-- neither, and leaves the session's snapshot and LAST_INSERT_ID() as they were.
create procedure if not exists synod_task_add (
  in_queue varbinary(100),
  in_id varbinary(600),
  in_key varbinary(600),
  in_payload mediumblob,
  in_delay bigint
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare former_id bigint unsigned default last_insert_id();
  declare is_own boolean default @@autocommit;
  declare is_added boolean;
  declare now_micros bigint;
  declare continue handler for 1568 set is_own = false;
  declare exit handler for sqlexception
  begin
    if is_own then
      rollback and no chain;
    else
      begin
        -- A deadlock has rolled back the transaction, and removed the savepoint.
        declare continue handler for 1305 begin end;
        rollback to savepoint before_task;
      end;
    end if;
    resignal;
  end;

  if is_own then
    set transaction read write; -- fails with error 1568 after the caller's START TRANSACTION
  end if;
  if is_own then
    start transaction;
  else
    savepoint before_task;
  end if;
  insert into synod_task_payload (queue, task_id, payload) values (in_queue, in_id, in_payload)
    on duplicate key update duplicates = duplicates + 1;
  set is_added = row_count() = 1,
    now_micros = timestampdiff(microsecond, '1970-01-01', utc_timestamp(6));
  if is_added then
    insert into synod_task
        (seq, queue, task_id, task_key, line_key, added_at, since, due_at, wake_at, note,
         payload_bytes)
      values (last_insert_id(), in_queue, in_id, in_key, in_key, now_micros,
        now_micros + in_delay, now_micros + in_delay, now_micros + in_delay, x'',
        length(in_payload));
  end if;
  if is_own then
    commit and no chain;
  end if;
  do last_insert_id(former_id);
  select is_added;
end
//

-- A part of a poll. Applies settlements and renewals. Each report has a letter for its kind, four
-- numbers of 19 digits (sequence number, token, delay, length of the note), and the note. The
-- outcomes have a letter for each report: applied, lost, or skipped because the row is locked.
create procedure if not exists synod_task_report (
  in_queue varbinary(100),
  in_reports mediumblob,
  in_now bigint,
  out out_outcomes mediumblob
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare offset_bytes integer default 1;
  declare header varbinary(77);
  declare kind, outcome binary(1);
  declare its_seq, its_token, its_due, note_bytes bigint;
  declare its_note mediumblob;
  declare is_held boolean;
  declare continue handler for not found set is_held = null;

  set out_outcomes = x'';
  while offset_bytes <= length(in_reports) do
    set header = substring(in_reports, offset_bytes, 77);
    set kind = left(header, 1),
      its_seq = cast(substring(header, 2, 19) as signed),
      its_token = cast(substring(header, 21, 19) as signed),
      its_due = in_now + cast(substring(header, 40, 19) as signed),
      note_bytes = cast(substring(header, 59, 19) as signed);
    set its_note = substring(in_reports, offset_bytes + 77, note_bytes),
      offset_bytes = offset_bytes + 77 + note_bytes, outcome = 'a';

    select queue = in_queue and token = its_token and state = 'RUNNING' into is_held
      from synod_task where seq = its_seq for update skip locked;
    if is_held is null then
      select queue = in_queue and token = its_token and state = 'RUNNING' into is_held
        from synod_task where seq = its_seq;
      set outcome = if(is_held, 's', 'l');
    elseif not is_held then
      set outcome = 'l';
    elseif kind = 'c' then -- completed
      update synod_task set state = 'COMPLETED', line_key = null, follows = true, since = in_now,
        wake_at = if(task_key is null, null, -in_now) where seq = its_seq;
    elseif kind = 'd' then -- dead
      update synod_task set state = 'DEAD', line_key = null, follows = true, since = in_now,
        wake_at = if(task_key is null, null, -in_now), note = its_note where seq = its_seq;
    elseif kind = 'b' then -- dead, and blocking its key
      update synod_task set state = 'DEAD', wake_at = null, note = its_note where seq = its_seq;
    elseif kind = 'r' then -- retry
      update synod_task set state = 'WAITING', due_at = its_due, wake_at = its_due, note = its_note
        where seq = its_seq;
    elseif kind = 'p' then -- postponed
      update synod_task set state = 'WAITING', due_at = its_due, wake_at = its_due,
        attempts = attempts - 1 where seq = its_seq;
    else -- renewed
      update synod_task set due_at = its_due, wake_at = its_due where seq = its_seq;
    end if;
    set out_outcomes = concat(out_outcomes, outcome);
  end while;
end
//

-- A part of a poll. Examines up to in_rows rows whose wake_at is in a range. It claims a task that
-- has no key or is the first of its line, and parks any other. For a task that has left its line,
-- it wakes the new first. All reads are SELECT statements, because a subquery of SET or IF would
-- wait for locks.
create procedure if not exists synod_task_search (
  in_queue varbinary(100),
  in_from bigint,
  in_to bigint,
  in_rows integer,
  in_token bigint,
  in_lease_end bigint,
  inout io_room integer, -- the number of tasks left to claim
  inout io_bytes integer, -- the size of payloads at which claiming stops
  inout io_claimed mediumblob, -- their sequence numbers, each followed by a space
  inout io_position bigint, -- the lowest wake_at at which a task may be left
  out out_done integer, -- the number of rows that have left the range
  out out_more boolean
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare its_seq, its_wake, its_token, its_bytes, first_seq, first_due bigint;
  declare its_key varbinary(600);
  declare is_parked, is_missing boolean;
  declare examined integer default 0;
  declare woken_at bigint default 9223372036854775807;
  declare candidates cursor for
    select seq, task_key, wake_at, token, payload_bytes from synod_task force index (by_wake)
      where queue = in_queue and wake_at between in_from and in_to
      order by wake_at, seq limit in_rows for update skip locked;
  declare continue handler for not found set is_missing = true;

  set out_done = 0;
  open candidates;
  each_row: while in_to < 0 or io_room > 0 do
    set is_missing = false;
    fetch candidates into its_seq, its_key, its_wake, its_token, its_bytes;
    if is_missing then
      leave each_row;
    end if;
    set examined = examined + 1, first_seq = its_seq, is_parked = false,
      io_position = if(its_wake < 0, io_position, its_wake);
    if its_key is not null then
      select seq, due_at, state = 'WAITING' and wake_at is null into first_seq, first_due, is_parked
        from synod_task force index (by_line) where queue = in_queue and line_key = its_key
        order by follows, seq limit 1;
    end if;

    if its_wake >= 0 and first_seq = its_seq then
      update synod_task set state = 'RUNNING', follows = task_key is null, attempts = attempts + 1,
        token = in_token, due_at = in_lease_end, wake_at = in_lease_end where seq = its_seq;
      set io_bytes = io_bytes - its_bytes, io_room = if(io_bytes > 0, io_room - 1, 0),
        io_claimed = concat(io_claimed, its_seq, ' ');
    else
      -- A task with a token can be a dead letter that was retried before it had woken the first.
      if is_parked and (its_wake < 0 or its_token > 0) then
        select state = 'WAITING' and wake_at is null into is_parked
          from synod_task where seq = first_seq for update skip locked;
        if is_missing or not is_parked then -- its cancellation may roll back, so look again later
          iterate each_row;
        end if;
        update synod_task set wake_at = due_at where seq = first_seq;
        set woken_at = least(woken_at, first_due);
      end if;
      update synod_task set wake_at = null where seq = its_seq;
    end if;
    set out_done = out_done + 1;
  end while;
  close candidates;
  set out_more = (examined = in_rows and out_done > 0) or (in_to >= 0 and woken_at <= in_to),
    io_position = least(io_position, woken_at);
end
//

-- A worker's poll, in one transaction that holds the lock of the queue. The server sends the result
-- after the commit, so a client that pauses holds no lock. An idle poll neither locks nor writes.
create procedure if not exists synod_task_poll (
  in_queue varbinary(100),
  in_reports mediumblob,
  in_lease bigint,
  in_limit integer,
  in_from bigint,
  in_bytes integer
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare now_micros bigint default timestampdiff(microsecond, '1970-01-01', utc_timestamp(6));
  declare earliest bigint default -9223372036854775807;
  -- Until they are purged, old index entries slow a search. Only one from the start reads them.
  declare left_by bigint default if(in_from = 0, -1, 1000000 - now_micros);
  declare new_token, lease_end, next_wake bigint;
  declare reached bigint default in_from;
  declare room integer default in_limit;
  declare done, passed integer default 0;
  declare outcomes, claimed mediumblob default x'';
  declare has_work boolean default length(in_reports) > 0;
  declare more_left, more_due boolean default false;
  declare continue handler for not found begin end;
  declare exit handler for sqlexception
  begin
    rollback and no chain;
    resignal;
  end;

  set transaction isolation level read committed;
  start transaction read write;
  if not has_work then
    select true into has_work from synod_task force index (by_wake)
      where queue = in_queue and wake_at between earliest and left_by limit 1;
  end if;
  if not has_work and in_limit > 0 then
    select true into has_work from synod_task force index (by_wake)
      where queue = in_queue and wake_at between in_from and now_micros limit 1;
  end if;
  if has_work then
    insert into synod_task_queue (queue, token) values (in_queue, now_micros)
      on duplicate key update token = greatest(token + 1, now_micros);
    select token, timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))
      into new_token, now_micros from synod_task_queue where queue = in_queue;
    set lease_end = now_micros + in_lease;
    call synod_task_report(in_queue, in_reports, now_micros, outcomes);
    call synod_task_search(in_queue, earliest, left_by, 1000, null, null,
      room, in_bytes, claimed, reached, done, more_left);
    set more_due = room > 0;
    while more_due and room > 0 and passed < in_limit + 1000 do
      call synod_task_search(in_queue, reached, now_micros, room + least(passed, 500), new_token,
        lease_end, room, in_bytes, claimed, reached, done, more_due);
      set passed = passed + greatest(done, 1);
    end while;
  end if;
  commit and no chain;

  if more_left or (more_due and room > 0) then
    set next_wake = now_micros;
  else
    -- After a complete search, the rows that are still due are locked, and are no reason to poll.
    select wake_at into next_wake from synod_task force index (by_wake)
      where queue = in_queue and wake_at between if(room = 0, reached, now_micros + 1)
        and if(in_from = 0, -earliest, now_micros + 1000000)
      order by wake_at limit 1;
  end if;
  -- The position stays 0.1 s behind the clock, for the transactions that are about to commit.
  select outcomes, claimed, new_token, lease_end, next_wake - now_micros as next_due, more_left,
    least(if(more_due or room = 0, reached, now_micros), now_micros - 100000) as reached;
end
//

-- Deletes up to in_limit tasks in one finished state, and skips those that others have locked.
create procedure if not exists synod_task_clean_up (
  in_queue varbinary(100),
  in_state varchar(9) character set ascii,
  in_retention bigint,
  in_limit integer
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare finished_by bigint
    default timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)) - in_retention;
  declare its_seq bigint;
  declare its_id varbinary(600);
  declare deleted integer default 0;
  declare is_missing boolean default false;
  declare expired cursor for
    select seq, task_id from synod_task force index (by_since)
      where queue = in_queue and state = in_state and since <= finished_by and wake_at is null
      order by since limit in_limit;
  declare continue handler for not found set is_missing = true;
  declare exit handler for sqlexception
  begin
    rollback and no chain;
    resignal;
  end;

  set transaction isolation level read committed;
  start transaction read write;
  open expired;
  fetch expired into its_seq, its_id;
  while not is_missing do
    select seq into its_seq from synod_task where seq = its_seq for update skip locked;
    if not is_missing then
      select seq into its_seq from synod_task_payload
        where queue = in_queue and task_id = its_id for update skip locked;
    end if;
    if not is_missing then
      delete from synod_task where seq = its_seq;
      delete from synod_task_payload where queue = in_queue and task_id = its_id;
      set deleted = deleted + 1;
    end if;
    set is_missing = false;
    fetch expired into its_seq, its_id;
  end while;
  close expired;
  commit and no chain;
  select deleted;
end
//
DELIMITER //

-- Adds priorities, tenants, pauses, rate limits and recurring tasks. Run it after R__synod_tasks.sql.
--
-- For Flyway, this is a callback, because a migration in its history would fail the validation of
-- an earlier release. It runs after every migrate, and locks synod_task only if a column or the
-- index is missing. The notes about objects that exist are turned off while it runs.
--
-- MySQL locks a procedure to find that it exists, and so waits for the transactions that have called
-- it. For that reason, no procedure in this script is called in a transaction of the application.
set @synod_notes = @@sql_notes, sql_notes = 0,
  @synod_optional = 'db/synod/tasks/mysql/afterMigrate__synod_tasks_dispatch.sql'
//

-- One row for each queue that has been paused or has a rate limit. Instants: microseconds, UTC.
create table if not exists synod_task_control (
  queue varbinary(100) not null primary key,
  paused_at bigint,
  note mediumblob,
  last_permit bigint not null default 0
) engine = InnoDB
//

-- The states of the recurring tasks. A deleted one has a null state, and keeps its revision.
create table if not exists synod_task_schedule (
  name varbinary(100) not null primary key,
  revision bigint not null,
  state blob
) engine = InnoDB
//

-- Replaces the state of a schedule that has a row, and adds a task unless in_id is null.
create procedure if not exists synod_task_replace_schedule (
  in_name varbinary(100),
  in_revision bigint,
  in_state blob,
  in_queue varbinary(100),
  in_id varbinary(600),
  in_key varbinary(600),
  in_payload mediumblob,
  in_delay bigint
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare now_micros bigint default timestampdiff(microsecond, '1970-01-01', utc_timestamp(6));
  declare is_replaced boolean;
  declare exit handler for sqlexception
  begin
    rollback and no chain;
    resignal;
  end;

  set transaction isolation level read committed;
  start transaction read write;
  update synod_task_schedule set state = in_state, revision = greatest(revision + 1, now_micros)
    where name = in_name and if(state is null, 0, revision) = in_revision;
  set is_replaced = row_count() = 1;
  if is_replaced and in_id is not null then
    insert into synod_task_payload (queue, task_id, payload) values (in_queue, in_id, in_payload)
      on duplicate key update duplicates = duplicates + 1;
    if row_count() = 1 then
      insert into synod_task
          (seq, queue, task_id, task_key, line_key, added_at, since, due_at, wake_at, note,
           payload_bytes)
        values (last_insert_id(), in_queue, in_id, in_key, in_key, now_micros,
          now_micros + in_delay, now_micros + in_delay, now_micros + in_delay, x'',
          length(in_payload));
    end if;
  end if;
  commit and no chain;
  select is_replaced;
end
//

-- A part of a poll. The empty slot promotes a batch of its due rows to their lanes, and any other
-- slot demotes a batch of the rows that are not due.
create procedure if not exists synod_task_move (
  in_queue varbinary(100),
  in_slot varbinary(203),
  in_now bigint,
  out out_moved integer
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare its_seq bigint;
  declare due cursor for
    select seq from synod_task force index (by_slot)
      where queue = in_queue and slot = x'' and wake_at between 0 and in_now
      order by wake_at, seq limit 1000 for update skip locked;
  declare not_due cursor for
    select seq from synod_task force index (by_slot)
      where queue = in_queue and slot = in_slot
        and (wake_at is null or wake_at < 0 or wake_at > in_now)
      limit 1000 for update skip locked;
  declare exit handler for not found begin end;

  set out_moved = 0;
  if in_slot = x'' then
    open due;
    loop
      fetch due into its_seq;
      update synod_task set slot = lane where seq = its_seq;
      set out_moved = out_moved + 1;
    end loop;
  else
    open not_due;
    loop
      fetch not_due into its_seq;
      update synod_task set slot = x'' where seq = its_seq;
      set out_moved = out_moved + 1;
    end loop;
  end if;
end
//

-- A part of a poll: the turn of one lane. It treats each due row as the search of a whole queue
-- does, until it has claimed the lane's share or has parked about 128 rows.
create procedure if not exists synod_task_take_turn (
  in_queue varbinary(100),
  in_slot varbinary(203),
  in_share integer,
  in_now bigint,
  in_token bigint,
  in_lease_end bigint,
  inout io_room integer, -- the number of tasks left to claim
  inout io_bytes integer, -- the size of payloads at which claiming stops
  inout io_claimed mediumblob, -- their sequence numbers, each followed by a space
  inout io_passed integer, -- the number of rows that were parked or demoted
  inout io_woke boolean, -- whether a task was woken, which this poll may not find
  out out_more boolean -- whether the lane needs another turn
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare its_seq, its_token, its_bytes, first_seq bigint;
  declare its_key varbinary(600);
  declare is_parked, is_missing boolean;
  declare most, examined, taken, parked, stuck, demoted integer default 0;
  declare resting varbinary(3) default if(in_slot = '500', in_slot, x'');
  declare candidates cursor for
    select seq, task_key, token, payload_bytes from synod_task force index (by_slot)
      where queue = in_queue and slot = in_slot and wake_at between 0 and in_now
      order by wake_at, seq limit most for update skip locked;
  declare continue handler for not found set is_missing = true;

  repeat
    set most = in_share - taken + parked + stuck, examined = 0, stuck = 0;
    open candidates;
    each_row: while taken < in_share and io_room > 0 do
      set is_missing = false;
      fetch candidates into its_seq, its_key, its_token, its_bytes;
      if is_missing then
        leave each_row;
      end if;
      set examined = examined + 1, first_seq = its_seq, is_parked = false;
      if its_key is not null then
        select seq, state = 'WAITING' and wake_at is null into first_seq, is_parked
          from synod_task force index (by_line) where queue = in_queue and line_key = its_key
          order by follows, seq limit 1;
      end if;

      if first_seq = its_seq then
        update synod_task set state = 'RUNNING', follows = task_key is null,
          attempts = attempts + 1, token = in_token, due_at = in_lease_end, wake_at = in_lease_end,
          slot = resting where seq = its_seq;
        set io_bytes = io_bytes - its_bytes, io_room = if(io_bytes > 0, io_room - 1, 0),
          io_claimed = concat(io_claimed, its_seq, ' '), taken = taken + 1;
      else
        -- A task with a token can be a dead letter that was retried before it had woken the first.
        if is_parked and its_token > 0 then
          select state = 'WAITING' and wake_at is null into is_parked
            from synod_task where seq = first_seq for update skip locked;
          if is_missing or not is_parked then -- its cancellation may roll back, so look again later
            set stuck = stuck + 1;
            iterate each_row;
          end if;
          update synod_task set wake_at = due_at where seq = first_seq;
          set io_woke = true;
        end if;
        update synod_task set wake_at = null, slot = resting where seq = its_seq;
        set parked = parked + 1;
      end if;
    end while;
    close candidates;
    set out_more = taken = in_share or examined = most;
  until not out_more or taken = in_share or io_room = 0 or parked >= 128 end repeat;

  if taken + parked = 0 and in_slot <> '500' then
    call synod_task_move(in_queue, in_slot, in_now, demoted);
  end if;
  set io_passed = io_passed + parked + demoted;
end
//

-- A part of a poll. Jumps through the index from slot to slot: the highest priority first, and its
-- tenants in cyclic order after the one in in_served. Each gets its share of the room, and those
-- that have used it get another turn after all others. In a list, a line feed ends each lane, and
-- in_served also begins with one.
create procedure if not exists synod_task_walk (
  in_queue varbinary(100),
  in_served mediumblob,
  in_now bigint,
  in_token bigint,
  in_lease_end bigint,
  inout io_room integer,
  inout io_bytes integer,
  inout io_claimed mediumblob,
  out out_more boolean
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare its_slot, rank_start, from_slot, to_slot, wrap_to varbinary(204);
  declare rank_end varbinary(3) default '0';
  declare turns, again mediumblob;
  declare lanes, lanes_again, share, place, passed integer default 0;
  declare needs_more boolean;
  declare continue handler for not found set its_slot = null;

  set out_more = false;
  each_priority: while io_room > 0 and passed < 1000 do
    select slot into its_slot from synod_task force index (by_slot)
      where queue = in_queue and slot >= rank_end order by slot limit 1;
    if its_slot is null then
      leave each_priority;
    end if;
    set rank_start = left(its_slot, 3), rank_end = cast(rank_start as signed) + 1,
      place = locate(concat(x'0a', rank_start), in_served), again = x'', lanes_again = 0;
    set wrap_to = if(place = 0, rank_start,
        concat(substring_index(substring(in_served, place + 1), x'0a', 1), x'00')),
      from_slot = wrap_to, to_slot = rank_end;

    each_round: while io_room > 0 and passed < 1000 do
      set turns = x'', lanes = 0;
      while lanes < io_room and from_slot is not null do
        select slot into its_slot from synod_task force index (by_slot)
          where queue = in_queue and slot >= from_slot order by slot limit 1;
        if its_slot < to_slot then
          set turns = concat(turns, its_slot, x'0a'), lanes = lanes + 1,
            from_slot = concat(its_slot, x'00');
        elseif wrap_to > rank_start then
          set from_slot = rank_start, to_slot = wrap_to, wrap_to = null;
        else
          set from_slot = null;
        end if;
      end while;
      if lanes = 0 then
        set turns = again, lanes = lanes_again, again = x'', lanes_again = 0;
      end if;
      if lanes = 0 then
        leave each_round;
      end if;
      set share = greatest(1, io_room div (lanes + lanes_again));
      while length(turns) > 0 and io_room > 0 and passed < 1000 do
        set its_slot = substring_index(turns, x'0a', 1),
          turns = substring(turns, length(its_slot) + 2);
        call synod_task_take_turn(in_queue, its_slot, share, in_now, in_token, in_lease_end,
          io_room, io_bytes, io_claimed, passed, out_more, needs_more);
        if needs_more then
          set again = concat(again, its_slot, x'0a'), lanes_again = lanes_again + 1;
        end if;
      end while;
    end while;
  end while;
  set out_more = out_more or passed >= 1000;
end
//

-- A worker's poll that keeps pauses, priorities and a rate limit. Like the earlier poll, it is one
-- transaction that holds the lock of the queue, and neither locks nor writes if it is idle.
create procedure if not exists synod_task_dispatch (
  in_queue varbinary(100),
  in_reports mediumblob,
  in_lease bigint,
  in_limit integer,
  in_from bigint,
  in_bytes integer,
  in_served mediumblob,
  in_spacing bigint, -- the time between the permits of the rate limit, or 0
  in_slack bigint -- how long before its time a permit can be used
)
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare now_micros bigint default timestampdiff(microsecond, '1970-01-01', utc_timestamp(6));
  declare earliest bigint default -9223372036854775807;
  -- Until they are purged, old index entries slow a search. Only one from the start reads them.
  declare left_by bigint default if(in_from = 0, -1, 1000000 - now_micros);
  declare new_token, lease_end, next_wake bigint;
  declare reached bigint default in_from;
  declare permit bigint default 0;
  declare room, done, passed, promoted integer default 0;
  declare outcomes, claimed mediumblob default x'';
  declare has_work boolean default length(in_reports) > 0;
  declare paused, has_lanes, more_left, more_due boolean default false;
  declare continue handler for not found begin end;
  declare exit handler for sqlexception
  begin
    rollback and no chain;
    resignal;
  end;

  set transaction isolation level read committed;
  start transaction read write;
  select paused_at is not null, if(in_spacing = 0, 0, last_permit + in_spacing) into paused, permit
    from synod_task_control where queue = in_queue;
  set room = if(paused or permit > now_micros + in_slack, 0, in_limit);
  if not has_work then
    select true into has_work from synod_task force index (by_wake)
      where queue = in_queue and wake_at between earliest and left_by limit 1;
  end if;
  if not has_work and room > 0 then
    select true into has_work from synod_task force index (by_wake)
      where queue = in_queue and wake_at between in_from and now_micros limit 1;
  end if;
  if has_work then
    insert into synod_task_queue (queue, token) values (in_queue, now_micros)
      on duplicate key update token = greatest(token + 1, now_micros);
    select token, timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))
      into new_token, now_micros from synod_task_queue where queue = in_queue;
    set lease_end = now_micros + in_lease;
    call synod_task_report(in_queue, in_reports, now_micros, outcomes);
    call synod_task_search(in_queue, earliest, left_by, 1000, null, null,
      room, in_bytes, claimed, reached, done, more_left);
    if room > 0 and in_spacing > 0 then
      select last_permit + in_spacing into permit from synod_task_control where queue = in_queue;
      set permit = greatest(permit, now_micros), room = if(permit > now_micros + in_slack, 0,
        least(room, 1 + (now_micros + in_slack - permit) div in_spacing));
    end if;
    if room > 0 then
      call synod_task_move(in_queue, x'', now_micros, promoted);
      select true into has_lanes from synod_task force index (by_slot)
        where queue = in_queue and (slot > x'' and slot < '500' or slot > '500') limit 1;
    end if;
    if has_lanes then
      -- A worker that has room left polls again at once, and so promotes the other rows.
      set more_left = more_left or promoted = 1000, room = if(promoted = 1000, room div 2, room),
        in_from = 0, reached = 0;
      call synod_task_walk(in_queue, in_served, now_micros, new_token, lease_end,
        room, in_bytes, claimed, more_due);
    else
      set more_due = room > 0;
      while more_due and room > 0 and passed < in_limit + 1000 do
        call synod_task_search(in_queue, reached, now_micros, room + least(passed, 500), new_token,
          lease_end, room, in_bytes, claimed, reached, done, more_due);
        set passed = passed + greatest(done, 1);
      end while;
    end if;
    if in_spacing > 0 and length(claimed) > 0 then
      set permit = permit + in_spacing * (length(claimed) - length(replace(claimed, ' ', '')));
      insert into synod_task_control (queue, last_permit) values (in_queue, permit - in_spacing)
        on duplicate key update last_permit = permit - in_spacing;
    end if;
  end if;
  commit and no chain;

  if more_left or (more_due and room > 0) then
    set next_wake = now_micros;
  elseif not paused then
    -- After a complete search, the rows that are still due are locked, and are no reason to poll.
    select wake_at into next_wake from synod_task force index (by_wake)
      where queue = in_queue and wake_at between if(room = 0, reached, now_micros + 1)
        and if(in_from = 0, -earliest, now_micros + 1000000)
      order by wake_at limit 1;
  end if;
  -- The position stays 0.1 s behind the clock, for the transactions that are about to commit.
  select outcomes, claimed, new_token, lease_end, more_left, paused,
    if(paused, null, greatest(next_wake, permit - in_slack div 2) - now_micros) as next_due,
    least(if(has_lanes or more_due or room = 0, reached, now_micros), now_micros - 100000)
      as reached;
end
//

-- Adds the columns and their index without blocking writers, except while it waits for the table's
-- metadata lock. The store works without them, so an obstacle is only a warning.
--
-- The lane is three digits for 500 minus the priority, and then the tenant. The slot is the lane,
-- or empty while a task of another lane than the default is not due.
create procedure if not exists synod_task_upgrade ()
  modifies sql data
  sql security invoker
  comment 'synod 1'
begin
  declare former_wait bigint default @@lock_wait_timeout;
  declare has_columns, has_index boolean;
  declare reason text;

  begin
    declare continue handler for 1060, 1061 begin end; -- another process was faster
    declare exit handler for sqlexception get diagnostics condition 1 reason = message_text;

    select count(*) > 0 into has_columns from information_schema.columns
      where table_schema = database() and table_name = 'synod_task' and column_name = 'slot';
    select count(*) > 0 into has_index from information_schema.statistics
      where table_schema = database() and table_name = 'synod_task' and index_name = 'by_slot';
    set lock_wait_timeout = 2;
    if not has_columns then
      alter table synod_task add column lane varbinary(203) not null default '500',
        add column slot varbinary(203) not null default '500', algorithm = instant;
    end if;
    if not has_index then
      alter table synod_task add key by_slot (queue, slot, wake_at, seq),
        algorithm = inplace, lock = none;
    end if;
  end;
  set lock_wait_timeout = former_wait;
  if reason is not null then
    set reason = left(concat('Upgrade skipped; run CALL synod_task_upgrade(): ', reason), 128);
    signal sqlstate '01000' set message_text = reason;
  end if;
end
//

call synod_task_upgrade()
//

set sql_notes = @synod_notes, @synod_optional = null
//
delete from synod_floor
//
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (x'6964656d706f74656e63792f34333266613836373666656566656664386633323562386235643263353438313431306138663935623061316165623866656433366238303037633438633163', x'029cafa24bb2657727b157259f93aa642600666d9e9f8b0c2acb6719af09f895230400403463613139393561343238356661343438656466636636613537326366623965623766383366613636383536633366653761366330376261663333666338616401000674656e616e7400066368617267650007756e6b6e6f776e0000000001a2dff4954e', 1799053677925819, -3500501616175140164, 1785538531297570940, false, 7258118400000000, 86400000000)
//
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (x'736167612f6f726465722f3137', x'010005706169643f0007464f52574152440000000000000002003c77616974696e672070616964203662646239633436616435626235313620313833303637363037373532352063656e74733d696e743d213d20656e640018737465702073696e63652031373939303533363737343933000000017200020008637573746f6d65727300000004c385736100097061696443656e74736e00000000000000006b', 1799053677574887, 3139037155714891994, -4182527370888231112, false, 7258118400000000, 316224000000000)
//
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (x'736167612f73616c652f3137', x'01000470617921000e5041524b45445f464f52574152440000000000337061793a206a6176612e696f2e494f457863657074696f6e3a2073616c657e31316c75616873707531786e642f31372f7061790003002072756e2031316c75616873707531786e6420776974682076657273696f6e20310018737465702073696e636520313739393035333637373836320029616374696f6e732073696e6365203137393930353336373738363220313739393035333637373836327fffffff720001000563656e74736e00000000000000056b', 1799053677887941, -2226232103796071512, -2124573826094052647, false, 7258118400000000, 316224000000000)
//
insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention) values (x'73746f72652d6964', x'34623931323465633938313864656430', 1799053677916842, -2135682169359172505, 3784506390891755231, false, 7258118400000000, 316224000000000)
//
insert into synod_floor values (0, 7258118400000000)
//
insert into synod_task_payload values (x'62696c6c696e67', x'62696c6c696e6740323032302d30312d30325430303a30303a30305a', 20, 0, x'0100067265636f7264000000010001001273796e6f642e706572696f642e73746172740014323032302d30312d30315430303a30303a30305a0000004872000300087363686564756c65730000000762696c6c696e67000b7363686564756c656441747300000014323032302d30312d30325430303a30303a30305a00066d616e75616c66')
//
insert into synod_task_payload values (x'63686172676573', x'3137', 21, 0, x'02000c676736337175746530313331000000000000000000067265636f726400000001000000000013720001000563656e74736e0000000000000005')
//
insert into synod_task_payload values (x'6c616e6573', x'6131', 11, 0, x'0100067265636f72640000000100000000001072000100047465787473000000026131')
//
insert into synod_task_payload values (x'6c616e6573', x'6132', 12, 0, x'0100067265636f72640000000100000000001072000100047465787473000000026132')
//
insert into synod_task_payload values (x'6c616e6573', x'6231', 13, 0, x'0100067265636f72640000000100000000001072000100047465787473000000026231')
//
insert into synod_task_payload values (x'6c616e6573', x'64656c61796564', 14, 0, x'0100067265636f726400000001000000000015720001000474657874730000000764656c61796564')
//
insert into synod_task_payload values (x'6c616e6573', x'6c6f77', 9, 0, x'0100067265636f72640000000100000000001172000100047465787473000000036c6f77')
//
insert into synod_task_payload values (x'6c616e6573', x'706c61696e', 10, 0, x'0100067265636f7264000000010000000000137200010004746578747300000005706c61696e')
//
insert into synod_task_payload values (x'6c616e6573', x'757267656e74', 15, 0, x'0100067265636f7264000000010000000000147200010004746578747300000006757267656e74')
//
insert into synod_task_payload values (x'6c696d69746564', x'657863657373', 18, 0, x'0100067265636f7264000000010000000000147200010004746578747300000006657863657373')
//
insert into synod_task_payload values (x'6c696d69746564', x'7065726d6974746564', 17, 0, x'0100067265636f72640000000100000000001772000100047465787473000000097065726d6974746564')
//
insert into synod_task_payload values (x'6d61696c', x'6166746572207468652064656164', 2, 0, x'0100067265636f72640000000100000000001c720001000474657874730000000e6166746572207468652064656164')
//
insert into synod_task_payload values (x'6d61696c', x'64656164', 1, 0, x'0100067265636f726400000001000000000012720001000474657874730000000464656164')
//
insert into synod_task_payload values (x'6d61696c', x'64656c61796564', 7, 0, x'0100067265636f726400000001000000000015720001000474657874730000000764656c61796564')
//
insert into synod_task_payload values (x'6d61696c', x'6669727374', 5, 0, x'0100067265636f72640000000100000000001372000100047465787473000000056669727374')
//
insert into synod_task_payload values (x'6d61696c', x'70656e64696e67', 4, 0, x'0100067265636f726400000001000000000015720001000474657874730000000770656e64696e67')
//
insert into synod_task_payload values (x'6d61696c', x'72756e6e696e67', 3, 0, x'0100067265636f726400000001000000000015720001000474657874730000000772756e6e696e67')
//
insert into synod_task_payload values (x'6d61696c', x'7365636f6e64', 6, 0, x'0100067265636f72640000000100000000001472000100047465787473000000067365636f6e64')
//
insert into synod_task_payload values (x'6e6f746573', x'31', 19, 0, x'0100067265636f72640000000200000000000f7b2274657874223a22c3857361227d')
//
insert into synod_task_payload values (x'706175736564', x'68656c64', 16, 0, x'0100067265636f726400000001000000000012720001000474657874730000000468656c64')
//
insert into synod_task_payload values (x'736167612f6f72646572', x'74696d65722f366264623963343661643562623531362f3137', 8, 0, x'010004736167610000000100000000002300023137000574696d6572000470616964001036626462396334366164356262353136')
//
insert into synod_task values (1, x'6d61696c', x'64656164', x'626c6f636b6564', x'626c6f636b6564', false, 'DEAD', 1, 1799053677417024, 1799053677390931, 1799053677390931, 7258118400000000, null, x'6e6f2073756368206164647265737320255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', 37, x'353030', x'353030')
//
insert into synod_task values (2, x'6d61696c', x'6166746572207468652064656164', x'626c6f636b6564', x'626c6f636b6564', true, 'WAITING', 0, 0, 1799053677409968, 1799053677409968, 1799053677409968, null, x'', 47, x'353030', x'353030')
//
insert into synod_task values (3, x'6d61696c', x'72756e6e696e67', null, null, true, 'RUNNING', 1, 1799053677444320, 1799053677441398, 1799053677441398, 7258118400000000, 7258118400000000, x'', 40, x'353030', x'353030')
//
insert into synod_task values (4, x'6d61696c', x'70656e64696e67', null, null, true, 'WAITING', 0, 0, 1799053677452100, 1799053677452100, 1799053677452100, 1799053677452100, x'', 40, x'353030', x'353030')
//
insert into synod_task values (5, x'6d61696c', x'6669727374', x'20255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', x'20255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', true, 'WAITING', 0, 0, 1799053677456946, 1799053677456946, 1799053677456946, 1799053677456946, x'', 38, x'353030', x'353030')
//
insert into synod_task values (6, x'6d61696c', x'7365636f6e64', x'20255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', x'20255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', true, 'WAITING', 0, 0, 1799053677460023, 1799053677460023, 1799053677460023, 1799053677460023, x'', 39, x'353030', x'353030')
//
insert into synod_task values (7, x'6d61696c', x'64656c61796564', null, null, true, 'WAITING', 0, 0, 1799053677464042, 7258118400000000, 7258118400000000, 7258118400000000, x'', 40, x'353030', x'353030')
//
insert into synod_task values (8, x'736167612f6f72646572', x'74696d65722f366264623963343661643562623531362f3137', null, null, true, 'WAITING', 0, 0, 1799053677533062, 7258118400000000, 7258118400000000, 7258118400000000, x'', 52, x'353030', x'353030')
//
insert into synod_task values (9, x'6c616e6573', x'6c6f77', null, null, true, 'WAITING', 0, 0, 1799053677585859, 1799053677585859, 1799053677585859, 1799053677585859, x'', 36, x'353035', x'353035')
//
insert into synod_task values (10, x'6c616e6573', x'706c61696e', null, null, true, 'WAITING', 0, 0, 1799053677591326, 1799053677591326, 1799053677591326, 1799053677591326, x'', 38, x'353030', x'353030')
//
insert into synod_task values (11, x'6c616e6573', x'6131', null, null, true, 'WAITING', 0, 0, 1799053677594304, 1799053677594304, 1799053677594304, 1799053677594304, x'', 35, x'34393961', x'34393961')
//
insert into synod_task values (12, x'6c616e6573', x'6132', null, null, true, 'WAITING', 0, 0, 1799053677597517, 1799053677597517, 1799053677597517, 1799053677597517, x'', 35, x'34393961', x'34393961')
//
insert into synod_task values (13, x'6c616e6573', x'6231', null, null, true, 'WAITING', 0, 0, 1799053677600791, 1799053677600791, 1799053677600791, 1799053677600791, x'', 35, x'3439396220255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880', x'3439396220255f2a3f5b615d7b627d2722605c3b24313a2fc384c581e8aa9eefbfbdf09d849ef09f9880')
//
insert into synod_task values (14, x'6c616e6573', x'64656c61796564', null, null, true, 'WAITING', 0, 0, 1799053677604078, 7258118400000000, 7258118400000000, 7258118400000000, x'', 40, x'343931', x'')
//
insert into synod_task values (15, x'6c616e6573', x'757267656e74', null, null, true, 'WAITING', 0, 0, 1799053677609849, 1799053677609849, 1799053677609849, 1799053677609849, x'', 39, x'343931', x'343931')
//
insert into synod_task values (16, x'706175736564', x'68656c64', null, null, true, 'WAITING', 0, 0, 1799053677613653, 1799053677613653, 1799053677613653, 1799053677613653, x'', 37, x'353030', x'353030')
//
insert into synod_task values (17, x'6c696d69746564', x'7065726d6974746564', null, null, true, 'RUNNING', 1, 1799053677626329, 1799053677619704, 1799053677619704, 7258118400000000, 7258118400000000, x'', 42, x'353030', x'353030')
//
insert into synod_task values (18, x'6c696d69746564', x'657863657373', null, null, true, 'WAITING', 0, 0, 1799053677622603, 1799053677622603, 1799053677622603, 1799053677622603, x'', 39, x'353030', x'353030')
//
insert into synod_task values (19, x'6e6f746573', x'31', null, null, true, 'WAITING', 0, 0, 1799053677735387, 1799053677735387, 1799053677735387, 1799053677735387, x'', 34, x'353030', x'353030')
//
insert into synod_task values (20, x'62696c6c696e67', x'62696c6c696e6740323032302d30312d30325430303a30303a30305a', null, null, true, 'WAITING', 0, 0, 1799053677766136, 1799053677766136, 1799053677766136, 1799053677766136, x'', 133, x'353030', x'353030')
//
insert into synod_task values (21, x'63686172676573', x'3137', null, null, true, 'DEAD', 1, 1799053677806362, 1799053677804237, 1799053677804237, 1799053707806739, null, x'6465762e73796e6f642e7061747465726e732e7461736b2e5461736b52656a6563746564457863657074696f6e3a2031633833326537642d363861642d346161342d623863382d313564633463666331313937', 60, x'353030', x'353030')
//
insert into synod_task_queue values (x'63686172676573', 1799053677850253)
//
insert into synod_task_queue values (x'6c696d69746564', 1799053677626329)
//
insert into synod_task_queue values (x'6d61696c', 1799053677444320)
//
insert into synod_task_control values (x'6c696d69746564', null, null, 7258118400000000)
//
insert into synod_task_control values (x'706175736564', 1799053677616957, x'c3857361', 0)
//
insert into synod_task_schedule values (x'62696c6c696e67', 1799053677766136, x'01000762696c6c696e670000000b657665727920505432344800035554430000016f5e66e8000000016f645cc90000064c41544553540004534b49500002636f7665726564210000016f638d44000000016f638d440080000000000000000000000000016f638d440000000000000000010000016f5e66e800')
//
insert into synod_task_schedule values (x'6e696768746c79', 1799053677681557, x'0100076e696768746c790000000b6576657279205054323448000355544300000699e991a800800000000000000000064c41544553540004534b49500002636f766572656421000001a2dff4945c000001a2dff4945c00000699e991a800000000800000000000000000000000000000008000000000000000')
//
insert into synod_task_schedule values (x'7265706f7274732f647565', 1799053677727041, x'0100077265706f72747300240100067265636f7264000000010000000000117200010004746578747300000003647565000a6576657279205054315300035554438000000000000000800000000000000000064c41544553540004534b49500002636f766572656421000001a2dff4949b000001a2dff4949b000001a2dff495b0000000800000000000000000000000000000008000000000000000')
//
insert into synod_task_schedule values (x'7265706f7274732f667574757265', 1799053677695364, x'0100077265706f72747300270100067265636f7264000000010000000000147200010004746578747300000006667574757265000b6576657279205054323448000355544300000699e991a800800000000000000000064c41544553540004534b49500002636f766572656421000001a2dff49476000001a2dff4947600000699e991a800000000800000000000000000000000000000008000000000000000')
//
insert into synod_task_schedule values (x'7265706f7274732f72656d6f766564', 1799053677707350, null)
//
insert into synod_task_schedule values (x'73796e6f642f6865617274626561742f33353530383865376132303738616434', 1799053677673445, x'01000001a2dff4945c00022cc4f4d40ced70d67f26104f77a7ce47')
//
insert into synod_task_schedule values (x'73796e6f642f6865617274626561742f64306461343430653861616638626132', 1799053677744928, x'01000001a2dff494aa0001a637e611245043c4')
//
