"""The file with which a machine joins a cluster.

A new host makes the keys with which it signs and opens ballots itself. The file has only the shared secrets, and the
certificate by which the others know it when they ask for its public keys.
"""

from pathlib import Path

import msgspec

from ..keys.certificates import Authority, certificate_pem, make_authority, pem
from ..keys.make import GENESIS_FILE, authority_in, make_node_certificate, make_own_secrets, origin_of, write_secret
from .config import Belongings, ClusterHost, HostConfig, HostError, HostFolder, replace_file


def invitation_of(folder: HostFolder, host: ClusterHost) -> Path:
    return folder.path / f"{host.name}.join"


def write_invitation(folder: HostFolder, config: HostConfig, host: ClusterHost) -> None:
    """Raises KeysError, OSError."""
    make_node_certificate(folder.keys, _authority(folder), host.node)
    replace_file(invitation_of(folder, host), msgspec.json.encode(_belongings(folder, config, host)))
    for secret in (folder.keys / f"node{host.node}").iterdir():
        secret.unlink()


def _authority(folder: HostFolder) -> Authority:
    """Only one host can make certificates. If that one was lost, this one adds an authority of its own."""
    key = folder.keys / "authority" / "ca_key"
    if not key.exists():
        authority = make_authority(origin_of(folder.keys))
        replace_file(folder.authorities, folder.authorities.read_bytes() + certificate_pem(authority.certificate))
        write_secret(key, pem(authority.key))
    return authority_in(folder.keys)


def _belongings(folder: HostFolder, config: HostConfig, host: ClusterHost) -> Belongings:
    keys, wanted = Belongings.of(config, folder.keys).keys, (GENESIS_FILE, "shared", f"node{host.node}")
    theirs = msgspec.structs.replace(config, name=host.name, node=host.node, address="", backups="", copy_to="")
    return Belongings(theirs, {name: data for name, data in keys.items() if name.partition("/")[0] in wanted})


def join(folder: HostFolder, invitation: bytes) -> HostConfig:
    """Fills an empty folder from the file that `write_invitation` made. Raises HostError."""
    try:
        belongings = msgspec.json.decode(invitation, type=Belongings)
    except (msgspec.MsgspecError, UnicodeDecodeError) as error:
        raise HostError(f"this is not a file of `ballot host grow` ({error}): copy it again") from error
    folder.require_empty()
    folder.make()
    belongings.write_keys(folder)
    make_own_secrets(folder.keys, belongings.config.node, origin_of(folder.keys))
    # As the first host, it would otherwise give the first admin roles again that were withdrawn.
    replace_file(folder.welcomed, belongings.config.admin.encode())
    folder.save(belongings.config)
    return belongings.config
