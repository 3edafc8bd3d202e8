package io.redisreplicaset.datanode.command;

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

/// Clients that wait until a key holds something for them (BLPOP and its relatives), by key and in the order in which
/// they came. A change of a key costs nothing where nobody waits for it.
public final class KeyWaits {
    /// A key of a database. It has an order, by which a map finds it quickly among names that have the same hash.
    public record Place(int database, KeyBytes key) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return database == other.database ? key.compareTo(other.key) : Integer.compare(database, other.database);
        }
    }

    /// Who waits for one key, by their tickets.
    private static final class Line {
        final NavigableMap<Long, Client> all = new TreeMap<>();

        /// Those of them that are also run again when the key is gone.
        final NavigableMap<Long, Client> needingKeys = new TreeMap<>();
    }

    private final Map<Place, Line> waiting = new HashMap<>();

    /// Who came later has a higher one.
    private final Map<Client, Long> tickets = new HashMap<>();

    private long lastTicket;
    private final Set<Place> changed = new LinkedHashSet<>();

    public void add(Client client, Parking.ForKeys wait) {
        Long ticket = tickets.computeIfAbsent(client, _ -> ++lastTicket);
        for (KeyBytes key : wait.keys()) {
            Line line = waiting.computeIfAbsent(new Place(wait.database(), key), _ -> new Line());
            line.all.put(ticket, client);
            if (wait.needsKeys()) {
                line.needingKeys.put(ticket, client);
            }
        }
    }

    public void remove(Client client, Parking.ForKeys wait) {
        Long ticket = tickets.remove(client);
        if (ticket == null) {
            return;
        }
        for (KeyBytes key : wait.keys()) {
            waiting.computeIfPresent(new Place(wait.database(), key), (_, line) -> {
                line.all.remove(ticket);
                line.needingKeys.remove(ticket);
                return line.all.isEmpty() ? null : line;
            });
        }
    }

    /// A key of this database was changed.
    void touched(Database database, byte[] key, int offset, int length) {
        if (!waiting.isEmpty()) {
            Place place = new Place(database.index(), new KeyBytes(Arrays.copyOfRange(key, offset, offset + length)));
            if (waiting.containsKey(place)) {
                changed.add(place);
            }
        }
    }

    /// A database holds other data than before.
    void replaced(Database database) {
        waiting.keySet().stream()
                .filter(place -> place.database() == database.index())
                .forEach(changed::add);
    }

    /// A key that was changed and that somebody waits for, the one that was changed first; null where there is none.
    public @Nullable Place nextChanged() {
        if (changed.isEmpty()) {
            return null;
        }
        Place first = changed.iterator().next();
        changed.remove(first);
        return first;
    }

    /// Lets those who wait for a key have their turn, in the order in which they came. Once the key is gone, the others
    /// are not even looked at, unless they need to hear of that: one element for a thousand workers costs one turn.
    ///
    /// @param turn may change the key, and who waits
    public void serve(Place place, BooleanSupplier isThere, Consumer<Client> turn) {
        Line line = waiting.get(place);
        if (line == null) {
            return;
        }
        long newest = lastTicket;
        boolean holdsSomething = true;
        long served = 0;
        while (true) {
            holdsSomething = holdsSomething && isThere.getAsBoolean();
            Map.Entry<Long, Client> next = (holdsSomething ? line.all : line.needingKeys).higherEntry(served);
            if (next == null || next.getKey() > newest) {
                return;
            }
            served = next.getKey();
            turn.accept(next.getValue());
        }
    }
}
