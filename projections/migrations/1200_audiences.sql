-- See voting/election/audience.py. Earlier elections have no row, so they are not published.

create table audiences (
    election bytea not null,
    audience text,
    at       bigint not null,
    primary key (election)
);

-- An election's meeting, or its first round. A further round that is still a draft is its own root.
create function family_root(member bytea) returns bytea language plpgsql stable as $$
declare
    root bytea := coalesce((select meeting from elections where election = member), member);
    earlier bytea;
begin
    loop
        select first_round into earlier from rounds where election = root;
        exit when earlier is null;
        root := earlier;
    end loop;
    return root;
end $$;

create function audience_of(member bytea) returns text language plpgsql stable as $$
declare
    root bytea := family_root(member);
begin
    return coalesce((select audience from audiences where election = root), 'signed-in');
end $$;
