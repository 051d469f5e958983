create table payout (number int primary key, request varchar(20), state varchar(20), paid int);
