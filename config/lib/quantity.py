"""Memory limits on the command line, written as in a pod's spec."""

import argparse
import re


def size(text: str) -> int:
    match = re.fullmatch(r"([1-9]\d*)(Mi|Gi)", text)
    if not match:
        raise argparse.ArgumentTypeError(f"expected a size such as 256Mi or 4Gi, got {text}")
    return int(match[1]) << (20 if match[2] == "Mi" else 30)
