-- The weight and group that the organiser's list has for a voter whose class was merged into another.
alter table roll add column listed_weight bigint, add column listed_decimals bigint, add column listed_group text;

create index roll_merged on roll (election) where listed_weight is not null;
