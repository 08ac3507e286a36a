"""How the mix-net refuses something."""


class MixnetError(ValueError):
    """`name` is the name of the finding in docs/protocol/mixnet.md. `detail` contains nothing secret."""

    def __init__(self, name: str, detail: str) -> None:
        super().__init__(name, detail)
        self.name, self.detail = name, detail

    def __str__(self) -> str:
        return f"{self.name}: {self.detail}"
