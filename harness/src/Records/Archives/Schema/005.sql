-- Where the known issue is described. Null for runs that earlier releases archived.
alter table causes add column known_issue_link text;
