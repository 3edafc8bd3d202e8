package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// The clients blocked in WAIT and WAITAOF.
///
/// Clients that ask for the same acknowledgements share a queue, sorted by the offset that they wait for. Checking a
/// queue stops at the first client that must keep waiting for replicas, because all later ones must too.
final class AckWaits {
    /// One client blocked in WAIT or WAITAOF.
    ///
    /// @param arrival a sequence number in arrival order
    private record Wait(Client client, BlockReason.AckCount count, long deadlineNanos, long arrival) {}

    private static final Comparator<Wait> BY_ARRIVAL = Comparator.comparingLong(Wait::arrival);
    private static final Comparator<Wait> BY_OFFSET =
            Comparator.<Wait>comparingLong(wait -> wait.count.offset()).thenComparing(BY_ARRIVAL);

    private final Map<Client, Wait> waits = new LinkedHashMap<>();
    private final Map<BlockReason.Demand, Set<Wait>> queues = new HashMap<>();
    private final Set<Wait> deadlines =
            new TreeSet<>(Comparator.comparingLong(Wait::deadlineNanos).thenComparing(BY_ARRIVAL));
    private long arrivals;

    void add(Client client, BlockReason.ForAcks acks) {
        Wait wait = new Wait(client, acks.count(), acks.deadlineNanos(), arrivals++);
        waits.put(client, wait);
        queues.computeIfAbsent(wait.count.demand(), _ -> new TreeSet<>(BY_OFFSET))
                .add(wait);
        if (wait.deadlineNanos != Long.MAX_VALUE) {
            deadlines.add(wait);
        }
    }

    boolean isEmpty() {
        return waits.isEmpty();
    }

    void remove(Client client) {
        Wait wait = waits.remove(client);
        if (wait != null) {
            deadlines.remove(wait);
            Set<Wait> queue = Objects.requireNonNull(queues.get(wait.count.demand()));
            queue.remove(wait);
            if (queue.isEmpty()) {
                queues.remove(wait.count.demand());
            }
        }
    }

    /// The clients that have enough acknowledgements or have timed out, in arrival order.
    List<Client> due(long nowNanos) {
        if (waits.isEmpty()) {
            return List.of();
        }
        Set<Wait> due = new TreeSet<>(BY_ARRIVAL);
        for (Set<Wait> queue : queues.values()) {
            for (Wait wait : queue) {
                if (wait.count.isKnown()) {
                    due.add(wait);
                } else if (wait.count.lacksReplicas()) {
                    break;
                }
            }
        }
        for (Wait wait : deadlines) {
            if (nowNanos - wait.deadlineNanos < 0) {
                break;
            }
            due.add(wait);
        }
        return due.stream().map(Wait::client).toList();
    }
}
