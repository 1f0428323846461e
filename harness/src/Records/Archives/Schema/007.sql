-- What tells builds apart: the name of the binary or image, and its digest.
-- Null for runs that earlier releases archived, until they are archived again.
alter table runs add column node_program text;
alter table runs add column node_digest text;
