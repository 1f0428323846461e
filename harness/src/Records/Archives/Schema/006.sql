-- What tells apart causes that share a signature: the listed bug, even if it was not accepted, and the wrong step.
-- Null for runs that earlier releases archived.
alter table causes add column issue text;
alter table causes add column step text;
