-- PostgreSQL uses this index for `not online` in the view `participation` only if the condition is spelt like this.

drop index credentials_offline;
create index credentials_offline on credentials (eid) where offline is true;
