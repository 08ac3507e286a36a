"""Gives a draft the trustees that its election file lists."""

from collections.abc import Sequence

from ..client.organiser import Organiser
from ..mail.address import normal_address
from .election_file import Invited
from .prompts import tell


async def invite_listed(organiser: Organiser, election: bytes, trustees: Sequence[Invited]) -> int:
    """Invites those who are new or have another address now, and returns how many they are.

    A trustee whom the file leaves out stays, because she may have been invited in the console, and have made her key.
    """
    addresses = {line["trustee"]["name"]: line["email"] for line in (await organiser.trustees(election))["invited"]}
    changed = [trustee for trustee in trustees if addresses.get(trustee.name) != normal_address(trustee.email)]
    for trustee in changed:
        if earlier_address := addresses.get(trustee.name):
            await organiser.withdraw_trustee(election, earlier_address)
            tell(f"{trustee.name}: the invitation to {earlier_address} is withdrawn")
        await organiser.invite_trustee(election, trustee.email, trustee.name)
    for name in sorted(addresses.keys() - {trustee.name for trustee in trustees}):
        tell(f"warning: {name} is not in the file, but is still a trustee. To remove a trustee, use the console")
    return len(changed)
