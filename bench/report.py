"""What benchmarks have in common: figures of a load, medians, and the tables that they print."""

import json
import platform
import statistics
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import click
from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn
from rich.table import Table

Row = dict[str, Any]
"""What was measured, by name. The first value says of what."""
Advance = Callable[[float], None]
"""Shows how far a part of the run is, of the total that was said."""


@dataclass(frozen=True)
class Figures:
    """`rate` is in answers a second."""

    rate: float
    p50_ms: float
    p99_ms: float


def numbers(_: click.Context, __: click.Parameter, text: str) -> list[int]:
    """Reads an option such as `1,64,256`; empty for none."""
    return [int(one) for one in text.split(",") if one]


def figures_of(latencies_s: Iterable[float], took_s: float) -> Figures:
    """Raises IndexError when nothing was answered."""
    ordered = sorted(latencies_s)
    p50, p99 = (1000 * ordered[len(ordered) * percent // 100] for percent in (50, 99))
    return Figures(len(ordered) / took_s, p50, p99)


def medians(runs: Sequence[Row]) -> Row:
    """The median of each value, of the runs that have it."""
    return {name: statistics.median(run[name] for run in runs if name in run) for name in runs[0]}


@contextmanager
def progress(description: str, total: float) -> Iterator[Advance]:
    columns = TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn(), TimeElapsedColumn()
    with Progress(*columns, console=Console(stderr=True), transient=True) as shown:
        task = shown.add_task(description, total=total)
        yield lambda done: shown.update(task, completed=done)


def show(parts: Mapping[str, Sequence[Row]], as_json: bool = False) -> None:
    """Prints a table for each title, with a column for each row; or one JSON document."""
    if as_json:
        click.echo(json.dumps({"machine": platform.platform(), **parts}))
        return
    for title, rows in parts.items():
        head, *names = dict.fromkeys(name for row in rows for name in row)
        table = Table("", title=title)
        for row in rows:
            table.add_column(row[head] if isinstance(row[head], str) else f"{row[head]:,} {head}", justify="right")
        for name in names:
            table.add_row(name.replace("_", " "), *(_text(row.get(name)) for row in rows))
        Console().print(table)


def _text(value: float | None) -> str:
    if value is None:
        return ""
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"
