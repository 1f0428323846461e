-- The situations that each run reached. The nightly campaign prefers those that earlier nights have not.

create table situations (
  run bigint not null references runs (id) on delete cascade,
  phase text not null,
  event text not null,
  role text not null,
  faults text not null
);
create index situations_run on situations (run);
