-- Since when a meeting is adjourned.

alter table meetings add column adjourned_us bigint;
