package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.keyspace.Database;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Clients blocked on keys (BLPOP and similar), by key and in FIFO order. Changing a key costs nothing if no client is
/// blocked on it.
public final class BlockingKeys {
    /// A database index and a key. Comparable, so that hash map lookups stay fast despite collisions.
    public record DatabaseKey(int database, KeyBytes key) implements Comparable<DatabaseKey> {
        @Override
        public int compareTo(DatabaseKey other) {
            return database == other.database ? key.compareTo(other.key) : Integer.compare(database, other.database);
        }
    }

    /// The clients blocked on one key, by arrival number.
    private static final class WaitQueue {
        final NavigableMap<Long, Client> all = new TreeMap<>();

        /// The blocked clients that must be woken when the key is deleted, not only when it gets data (XREADGROUP).
        final NavigableMap<Long, Client> needingKeys = new TreeMap<>();
    }

    private final Map<DatabaseKey, WaitQueue> waiting = new HashMap<>();

    /// The arrival number of each blocked client; later clients have higher numbers.
    private final Map<Client, Long> tickets = new HashMap<>();

    private long lastTicket;
    private final Set<DatabaseKey> changed = new LinkedHashSet<>();

    public void add(Client client, BlockReason.ForKeys wait) {
        Long ticket = tickets.computeIfAbsent(client, _ -> ++lastTicket);
        for (KeyBytes key : wait.keys()) {
            WaitQueue line = waiting.computeIfAbsent(new DatabaseKey(wait.database(), key), _ -> new WaitQueue());
            line.all.put(ticket, client);
            if (wait.needsKeys()) {
                line.needingKeys.put(ticket, client);
            }
        }
    }

    public void remove(Client client, BlockReason.ForKeys wait) {
        Long ticket = tickets.remove(client);
        if (ticket == null) {
            return;
        }
        for (KeyBytes key : wait.keys()) {
            waiting.computeIfPresent(new DatabaseKey(wait.database(), key), (_, line) -> {
                line.all.remove(ticket);
                line.needingKeys.remove(ticket);
                return line.all.isEmpty() ? null : line;
            });
        }
    }

    /// Marks a modified key as ready if any client is blocked on it.
    public void touched(Database database, byte[] key, int offset, int length) {
        if (!waiting.isEmpty()) {
            DatabaseKey databaseKey =
                    new DatabaseKey(database.index(), new KeyBytes(Arrays.copyOfRange(key, offset, offset + length)));
            if (waiting.containsKey(databaseKey)) {
                changed.add(databaseKey);
            }
        }
    }

    /// Marks all of a database's blocking keys as ready, after its contents were replaced.
    void replaced(Database database) {
        waiting.keySet().stream()
                .filter(databaseKey -> databaseKey.database() == database.index())
                .forEach(changed::add);
    }

    /// Removes and returns the oldest changed key that has blocked clients; null if there is none.
    public @Nullable DatabaseKey nextChanged() {
        if (changed.isEmpty()) {
            return null;
        }
        DatabaseKey first = changed.iterator().next();
        changed.remove(first);
        return first;
    }

    /// Retries the clients blocked on a key, in FIFO order. Once the key is gone, skips all but those that must learn
    /// of its deletion, so one element for 1,000 workers costs one retry.
    ///
    /// @param retry retries one client; it may modify the key and the set of blocked clients
    public void serve(DatabaseKey databaseKey, BooleanSupplier keyExists, Consumer<Client> retry) {
        WaitQueue line = waiting.get(databaseKey);
        if (line == null) {
            return;
        }
        long newest = lastTicket;
        boolean holdsSomething = true;
        long served = 0;
        while (true) {
            holdsSomething = holdsSomething && keyExists.getAsBoolean();
            Map.Entry<Long, Client> next = (holdsSomething ? line.all : line.needingKeys).higherEntry(served);
            if (next == null || next.getKey() > newest) {
                return;
            }
            served = next.getKey();
            retry.accept(next.getValue());
        }
    }
}
