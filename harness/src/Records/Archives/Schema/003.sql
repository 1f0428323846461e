-- What tells new causes from known issues. These columns are null for runs that earlier releases archived.
alter table runs add column outcome text;
alter table causes add column signature text;
alter table causes add column known_issue text;
