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
