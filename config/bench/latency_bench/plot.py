"""Draws each second's p99 as SVG, in one panel for each server, on the same logarithmic scale."""

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from .scenarios import Window

WIDTH, PANEL_HEIGHT, MARGIN = 1400, 300, 60
DECADES = range(-1, 4)  # 0.1 ms to 1 s


@dataclass(frozen=True)
class Timeline:
    """`p99` has one value for each second from `began`, in milliseconds; 0 if no request was answered."""

    began: float
    p99: Sequence[float]
    windows: Sequence[Window]


def write(path: Path, timelines: Mapping[str, Timeline]) -> None:
    seconds = max(len(each.p99) for each in timelines.values())
    height = PANEL_HEIGHT + 2 * MARGIN
    lines = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH + 2 * MARGIN}" height="{height * len(timelines)}"',
        ' font-family="sans-serif" font-size="11"><rect width="100%" height="100%" fill="white"/>',
    ]
    for index, (name, timeline) in enumerate(timelines.items()):
        origin = f"{MARGIN},{index * height + MARGIN}"
        lines += [f'<g transform="translate({origin})">', *_panel(name, timeline, seconds), "</g>"]
    path.write_text("\n".join([*lines, "</svg>\n"]))


def _y(millis: float) -> float:
    share = (math.log10(millis) - DECADES[0]) / (DECADES[-1] - DECADES[0])
    return PANEL_HEIGHT * (1 - min(1, max(0, share)))


def _panel(name: str, timeline: Timeline, seconds: int) -> Iterator[str]:
    scale = WIDTH / seconds
    yield f'<text y="-12" font-size="15">{name}: p99 of each second</text>'
    for window in timeline.windows:
        x, width = (window.start - timeline.began) * scale, (window.end - window.start) * scale
        yield f'<rect x="{x:.1f}" width="{width:.1f}" height="{PANEL_HEIGHT}" fill="#e8eef7" stroke="white"/>'
        yield f'<text transform="translate({x + 2:.1f},4) rotate(90)">{window.name}</text>'
    for millis in (10.0**decade for decade in DECADES):
        yield f'<path d="M0 {_y(millis):.1f}H{WIDTH}" stroke="#bbb"/>'
        yield f'<text x="-6" y="{_y(millis) + 4:.1f}" text-anchor="end">{millis:g} ms</text>'
    for second in range(0, seconds, 30 * (1 + seconds // 900)):
        yield f'<text x="{second * scale:.1f}" y="{PANEL_HEIGHT + 16}" text-anchor="middle">{second} s</text>'
    for second, p99 in enumerate(timeline.p99):
        if p99:
            yield f'<circle cx="{(second + 0.5) * scale:.1f}" cy="{_y(p99):.1f}" r="1.6" fill="#b02020"/>'
