"""The names of an archive's files, for benchmarks that need a longer archive than they have time to write."""

REPLICATION_ID = "a" * 40
PER_DIRECTORY = 10_000


def segment(number: int, from_millis: int, to_millis: int, offsets: range, sha256: str) -> str:
    return (
        f"log/{number // PER_DIRECTORY:08}/{number:012}-{from_millis}-{to_millis}-{REPLICATION_ID}"
        f"-{offsets.start}-{offsets.stop - 1}-{sha256[:16]}.gz"
    )


def base(millis: int, offset: int) -> str:
    return f"bases/{millis}-{REPLICATION_ID}-{offset}.rdb"
