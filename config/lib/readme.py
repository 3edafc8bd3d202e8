"""The set that the README tells a new user to create."""

import re

from .paths import PROJECT


def example_set() -> str:
    return re.findall(r"```yaml\n(.*?)```", (PROJECT / "README.md").read_text(), re.DOTALL)[0]
