"""Describes a target and whether a figure meets it, in the same words in every benchmark."""


def of(target: str, is_met: bool) -> str:
    return f"target {target}: {'met' if is_met else 'MISSED'}"


def at_least(figure: float, minimum: float) -> str:
    return of(f"at least {minimum:g}", figure >= minimum)


def at_most(figure: float, maximum: float) -> str:
    return of(f"at most {maximum:g}", figure <= maximum)
