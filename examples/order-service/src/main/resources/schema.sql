create table if not exists orders (
  id varchar(255) primary key,
  item varchar(40) not null,
  number int not null,
  state varchar(20) not null,
  note varchar(10000) not null
);

create table if not exists stock (
  item varchar(40) primary key,
  free int not null,
  reserved int not null,
  sent int not null
);
alter table stock add column if not exists fence bigint default 0 not null;
insert into stock (item, free, reserved, sent)
  select 'hat', 1000, 0, 0 where not exists (select 1 from stock);

create table if not exists account (owner varchar(40) primary key, cents bigint not null);
insert into account select 'shop', 0 where not exists (select 1 from account);

create table if not exists label (id varchar(255) primary key, street varchar(1000) not null);
