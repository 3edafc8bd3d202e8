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
    /// A key together with its database number. It is `Comparable` so that `HashMap` can keep colliding keys in a
    /// tree, which keeps lookups fast.
    public record DatabaseKey(int database, KeyBytes key) implements Comparable<DatabaseKey> {
        @Override
        public int compareTo(DatabaseKey other) {
            return database == other.database ? key.compareTo(other.key) : Integer.compare(database, other.database);
        }
    }

    /// The clients blocked on one key, in the order in which they blocked.
    private static final class WaitQueue {
        final NavigableMap<Long, Client> all = new TreeMap<>();

        /// The clients blocked in XREADGROUP. Unlike other blocked clients, they must also wake up if the key
        /// is deleted.
        final NavigableMap<Long, Client> needingKeys = new TreeMap<>();
    }

    private final Map<DatabaseKey, WaitQueue> waiting = new HashMap<>();

    /// A sequence number for each blocked client, so that clients are served in the order in which they blocked.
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

    /// The number of keys that have blocked clients.
    public int keyCount() {
        return waiting.size();
    }

    /// The number of keys whose deletion would wake a client.
    public long neededKeyCount() {
        return waiting.values().stream()
                .filter(line -> !line.needingKeys.isEmpty())
                .count();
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

    /// Called on a flush or SWAPDB. Marks every key of this database that has blocked clients as changed, so that
    /// those clients are checked again.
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

    /// Retries the commands of the clients blocked on a key, oldest first.
    ///
    /// Once the key no longer exists, only XREADGROUP clients are retried, since they must learn of the deletion.
    /// So pushing one element to a list with 1,000 waiting clients costs only one retry.
    ///
    /// @param retry retries one client's command; it may modify the key and block or unblock clients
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
