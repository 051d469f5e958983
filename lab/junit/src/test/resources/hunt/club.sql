create table if not exists member (
  name varchar(20) primary key,
  password varchar(60),
  reset_token varchar(20),
  motto varchar(80),
  credit int
);
create table if not exists notice (text varchar(80));
