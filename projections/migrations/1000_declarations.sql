-- See voting/election/unopposed.py.

alter table elections add column declared_us bigint;
