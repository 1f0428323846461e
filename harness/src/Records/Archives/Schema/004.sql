-- The cost.json of each campaign that measured what encryption costs.

create table costs (
  started timestamptz not null,
  report text not null
);
