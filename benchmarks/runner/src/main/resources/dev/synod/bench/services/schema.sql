create table orders (id text primary key, customer int not null);
create index on orders (customer);
create table stock (item int primary key, units bigint not null, buyer text not null);
insert into stock select item, 1000000, '' from generate_series(0, 9999) item;

-- Each statement takes its durationMs, times the slowness that the benchmark sets.
create table slowness (factor int not null);
insert into slowness values (1);
create function takes(millis int) returns boolean language plpgsql as $$
begin
  perform pg_sleep(millis * (select factor from slowness) / 1000.0);
  return true;
end $$;
create function write() returns trigger language plpgsql as $$
begin
  perform takes(20);
  return null;
end $$;
create trigger takes before insert on orders for each statement execute function write();
create trigger takes before update on stock for each statement execute function write();
