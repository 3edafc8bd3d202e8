"""How the figures of `throughput` are shown: as lines, as a Markdown table, and as a picture of it."""
import datetime
import html
import os

from rows import LISTS, MOST_BYTES, STREAMS

HEADING = (f"{'requests a second':54} {'node':>9} {'fastest peer':>12} {'ratio':>6}   {'[of each pair]':16}"
           f" {'processor, µs':>14} {'p50, ms':>14} {'p99':>14} {'p99.9':>14} {'longest':>14} {'p99, ratio':>14}"
           f" {'per CPU, ratio':>14}")
OF_BOTH = ("work", "p50", "p99", "p999", "longest")


def what(point):
    """What is not said is the same in most rows: 50 clients, values of 64 bytes."""
    text = point.row.text
    if point.clients != 50:
        text += f", {point.clients} client{'s' if point.clients > 1 else ''}"
    return text if point.value == 64 else text + f", {point.value:,} bytes"


def title(point):
    return f"{what(point)}, pipeline {point.pipeline}"


def cells(found):
    ours, theirs = found.both("rate")
    ratios = found.ratios()
    return [f"{ours:,.0f}", f"{theirs:,.0f}", f"{found.ratio():.2f}", f"{ratios[0]:.2f} to {ratios[-1]:.2f}",
            *(" / ".join(f"{value:.2f}" for value in found.both(figure)) for figure in OF_BOTH),
            f"{found.ratio('p99'):.2f}", f"{1 / found.ratio('work'):.2f}"]


def line(point, found):
    ours, theirs, ratio, spread, *of_both = cells(found)
    return (f"{title(point):54} {ours:>9} {theirs:>12} {ratio:>6}   {'[' + spread + ']':16}"
            + "".join(f" {figures:>14}" for figures in of_both))


def table(measured, about):
    """@param about what was measured of the processes themselves"""
    rows = [["requests a second", "node", "fastest peer", "ratio", "of each pair",
             "processor, µs", "p50, ms", "p99", "p99.9", "longest", "p99, ratio", "requests per CPU second, ratio"],
            ["---"] * 12, *([title(point), *cells(found)] for point, found in measured)]
    text = (f"{datetime.date.today()}, {os.cpu_count()} processors. 50 clients and values of 64 bytes where nothing"
            f" else is said. Keys are drawn from a million; streams from {STREAMS:,}, the lists of LRANGE from {LISTS:,}, and"
            f" large values from as many as fill {MOST_BYTES >> 20} MiB. Right of the ratios stand figures of the node / of the fastest peer: what a request takes of a"
            " processor, which a busy machine changes least, and how long clients wait.\n\n")
    text += "".join("| " + " | ".join(row) + " |\n" for row in rows)
    if about:
        text += "\n| the process | node | best peer |\n| --- | --- | --- |\n"
        text += "".join(f"| {name} | {ours:,.0f} | {theirs:,.0f} |\n" for name, ours, theirs in about)
    return text


# ------------------------------------------------------------------ the picture

LINE = 16
LEFT = 280
WIDTH = 760
TOP = 54
STYLE = """
    text { fill: #1f2328; font: 12px system-ui, sans-serif }
    .page { fill: #ffffff; stroke: #d1d9e0 }
    .quiet { fill: #59636e }
    .faster { fill: #4393c3 }
    .slower { fill: #d6813e }
    .spread, .one { stroke: #1f2328 }
    @media (prefers-color-scheme: dark) {
      text { fill: #f0f6fc }
      .page { fill: #0d1117; stroke: #3d444d }
      .quiet { fill: #9198a1 }
      .spread, .one { stroke: #f0f6fc }
    }
"""


def picture(measured):
    """A bar for each row: how many times as much as the fastest peer. The picture has a ground of its own, since nobody
    knows on which one it will stand."""
    longest = max(1.5, *(found.ratios()[-1] for _, found in measured))
    scale = (WIDTH - LEFT - 60) / longest
    height = TOP + LINE * len(measured) + 12
    parts = [f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" role="img" aria-labelledby="t">',
             '  <title id="t">Requests a second of the data node, as a ratio of the fastest peer</title>',
             f"  <style>{STYLE}  </style>",
             f'  <rect class="page" x="0.5" y="0.5" width="{WIDTH - 1}" height="{height - 1}" rx="6"/>',
             '  <text x="16" y="22">Requests a second, the fastest peer = 1</text>',
             '  <text class="quiet" x="16" y="39">the bar is the median of alternating pairs of runs, the line goes'
             " from the worst pair to the best</text>"]
    before = None
    for number, (point, found) in enumerate(measured):
        y = TOP + LINE * number
        ratio, ratios = found.ratio(), found.ratios()
        if what(point) != before:
            before = what(point)
            parts.append(f'  <text x="16" y="{y + 12}">{html.escape(before)}</text>')
        parts += [
            f'  <text class="quiet" x="{LEFT - 76}" y="{y + 12}">pipeline {point.pipeline}</text>',
            f'  <rect class="{"faster" if ratio >= 1 else "slower"}" x="{LEFT}" y="{y + 2}" width="{scale * ratio:.1f}"'
            f' height="{LINE - 4}"/>',
            f'  <path class="spread" d="M{LEFT + scale * ratios[0]:.1f} {y + 8}H{LEFT + scale * ratios[-1]:.1f}"/>',
            f'  <text x="{WIDTH - 42}" y="{y + 12}">{ratio:.2f}</text>']
    parts.append(f'  <path class="one" d="M{LEFT + scale:.1f} {TOP}V{height - 12}" stroke-dasharray="3 3"/>')
    return "\n".join([*parts, "</svg>\n"])
