"""Large requests, transactions and pipelines, and commands that remove what they return."""

from lib.resp import frame

from ..case import Target, Work, step
from ..data import KEY, Data


def request(data: Data) -> Work:
    def run(target: Target) -> None:
        target.send("the write", b"".join(data.writes(data.count)))
        target.send("reading it back", frame(data.read()), unordered=data.unordered)

    return Work(f"one request writes {data}", run, growth=data.stored_bytes)


def transaction(data: Data) -> Work:
    def run(target: Target) -> None:
        target.send("the transaction", b"".join([frame(["MULTI"]), *data.writes(1), frame(["EXEC"])]))

    return Work(f"a transaction writes {data}", run, growth=data.stored_bytes)


def pipeline(data: Data) -> Work:
    def run(target: Target) -> None:
        target.send("the pipeline", b"".join(data.writes(1)))

    return Work(f"a pipeline writes {data}", run, growth=data.stored_bytes)


def uploads(data: Data) -> Work:
    def run(target: Target) -> None:
        target.send("SET", next(data.writes(1)), clients=data.count)

    return Work(f"{data.count:,} clients at once SET {data.size:,} bytes", run, growth=data.stored_bytes)


def drain(data: Data) -> Work:
    def run(target: Target) -> None:
        target.call("the transaction", ["MULTI"], data.read(), ["DEL", *data.keys()], ["EXEC"])

    return Work(f"a transaction reads and deletes {data}", run, data)


def command(data: Data, *words: object, growth: int = 0) -> Work:
    title = f"{' '.join(map(str, words))} on {data}"
    return Work(title, lambda target: target.call(str(words[0]), words), data, growth)


def pop(data: Data) -> Work:
    count = data.count * 7 // 8 or 1
    if data.type == "set":
        return spop(data, count)
    return command(data, "LPOP" if data.type == "list" else "ZPOPMIN", KEY, count)


def spop(data: Data, count: int) -> Work:
    """Each server pops other members. Removing the others leaves nothing only if exactly the returned ones are gone."""

    def run(target: Target) -> None:
        client = target.connect()
        with step("SPOP"):
            popped = client.call("SPOP", KEY, count)
        others = list(set(data.values()).difference(popped))
        target.record("members popped, and not popped", (len(popped), len(others)))
        client.call("WAIT", 1, 0)
        target.record("members left on the replica", target.replica.call("SCARD", KEY))
        for first in range(0, len(others), data.batch):
            target.record("SREM of the others", client.call("SREM", KEY, *others[first : first + data.batch]))

    return Work(f"SPOP {count:,} on {data}", run, data)
