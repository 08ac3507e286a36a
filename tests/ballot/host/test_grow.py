"""Which hosts a cluster is to have, what a new one is given, and when one counts as missing."""

import msgspec
import pytest
from msgspec.structs import replace

from ballot.host.config import Belongings, HostConfig, HostError, HostFolder
from ballot.host.join_file import invitation_of, join, write_invitation
from ballot.host.peers import check_hosts, staying_nodes, with_hosts
from ballot.keys.make import init_keys
from ballot.ledger.members.summary import summary_of
from tests.support.node_status import node_status


def status(node, voters, connected):
    return node_status(node=node, voters=list(voters), connected=list(connected), highest_node=max(voters))


ALONE = HostConfig(name="one", smtp="smtps://mail", sender="a@example.org", admin="b@example.org")
FIRST = with_hosts(ALONE, {"two": 2, "three": 3}, status(1, [1], []))
THIRD = replace(FIRST, name="three", node=3)


def test_a_new_host_makes_its_signing_keys_itself(tmp_path):
    first, second = HostFolder(tmp_path / "first"), HostFolder(tmp_path / "second")
    init_keys(first.keys, 1, "one.example.org")
    write_invitation(first, FIRST, FIRST.hosts[1])
    invitation = invitation_of(first, FIRST.hosts[1]).read_bytes()
    given = msgspec.json.decode(invitation, type=Belongings).keys
    assert {name for name in given if name.startswith("node")} == {"node2/tls_certificate", "node2/tls_key"}
    assert not list(first.keys.glob("node[23]/*"))
    assert join(second, invitation).node == 2
    made = {file.name for file in (second.keys / "node2").iterdir()}
    assert {"rsa_private", "ed25519_private", "postgres_password"} <= made


@pytest.mark.parametrize("name", ["one", "four"])
def test_the_first_hosts_successor_gets_the_site_and_a_running_host_gets_redis(name):
    config = with_hosts(THIRD, {"two": 2, name: 4}, status(3, [1, 2, 3], [2]))
    assert [(host.node, host.name) for host in config.hosts] == [(4, name), (2, "two"), (3, "three")]
    assert (config.cluster[0].site, config.redis_of) == (f"https://{name}", 2)
    assert with_hosts(config, {"two": 2, name: 4}, status(3, [2, 3, 4], [2, 4])) == config, "nothing starts again"


def test_a_host_that_comes_back_before_it_is_removed_can_stay():
    begun = with_hosts(FIRST, {"two": 2, "three": 4}, status(1, [1, 2, 3], [2]))
    back = status(1, [1, 2, 3], [2, 3])
    dialled = {host.node: host.name for host in begun.known_hosts if host.node != 1}
    assert with_hosts(begun, staying_nodes(["two", "three"], back, dialled), back) == FIRST


def test_a_host_that_answers_but_is_damaged_is_reported_with_its_remedy():
    peers = status(1, [1, 2, 3], [2, 3])
    with pytest.raises(HostError, match="cannot rely on three: run a rebuild"):
        check_hosts(FIRST, peers, [summary_of(3, node_status(damage="run a rebuild"), voter=True)])
    assert (
        check_hosts(FIRST, peers, [summary_of(3, node_status(alerts={"fork": "at 7"}), voter=True)]) == "all 3 answer"
    )


def test_a_running_host_is_never_replaced():
    with pytest.raises(HostError, match="three is running"):
        staying_nodes(["two", "four"], status(1, [1, 2, 3], [2, 3]), {2: "two", 3: "three"})


def test_a_host_is_missing_if_it_is_silent_or_was_removed_but_not_while_the_first_waits_for_it():
    assert check_hosts(FIRST, status(1, [1, 2, 3], [2, 3])) == "all 3 answer"
    assert check_hosts(FIRST, status(1, [1], [])) == "this host votes alone"
    with pytest.raises(HostError, match="no answer from three"):
        check_hosts(FIRST, status(1, [1, 2, 3], [2]))
    with pytest.raises(HostError, match="three is not a member"):
        check_hosts(FIRST, status(1, [1, 2], [2]))
