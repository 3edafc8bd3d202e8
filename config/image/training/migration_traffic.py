"""The requests of a slot migration, for the AOT training of a data node.

A real migration would need the trained JVM in cluster mode, and unsharded sets would then start with a shard's
profile. This trains the code that both modes share; HandoverRehearsal links the state machine when a shard starts.
"""

from contextlib import closing, suppress

from resp import Connection, Refused, frame

BATCHES = 120
KEYS_PER_BATCH = 32


def keys_of(batch: int) -> list[str]:
    return [f"migrated:{batch}:{number}" for number in range(KEYS_PER_BATCH)]


def require_success(reply: object) -> None:
    if isinstance(reply, Refused):
        raise reply


def copy_keys(link: Connection) -> None:
    """Cuts each command at another byte. A parser compiled for whole requests is recompiled for each kind of cut."""
    for batch in range(BATCHES):
        command = frame(["MSET", *(word for key in keys_of(batch) for word in (key, key * (1 + batch % 8)))])
        # The reply to PING shows that the data node has read the first part.
        for part in (frame(["PING"]) + command[:batch], command[batch:]):
            link.socket.sendall(part)
            require_success(link.read())


def send_migration_traffic(master_port: int) -> None:
    # On a starved machine the master can lose its lease and disconnect. That only makes the training less complete.
    with suppress(ConnectionError), closing(Connection(master_port)) as link:
        copy_keys(link)
        link.ask("CLUSTER", "SLOTS")  # Fails outside cluster mode, which trains the path of errors such as MOVED.
        for batch in range(BATCHES):
            require_success(link.ask("UNLINK", *keys_of(batch)))
