package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Closes the connections that logged in with an internal password that is no longer accepted.
///
/// It closes one at a time, so that each peer has reconnected before the next loses its connection. Closing all at once
/// would leave a master without its quorum, and look like its death to the replicas and the operator.
public final class RetiredLogins implements EventLoopTask {
    /// The time between two closes. It covers a reconnect with TLS.
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /// An archiver reads its password from a mounted Secret, which lags by up to two minutes. Another shard gets
    /// its password at another time than this node.
    static final Duration SECRET_LAG = Duration.ofMinutes(3);

    /// No connection outlives its password by more, however many there are.
    static final Duration MAX_AGE = Duration.ofMinutes(10);

    /// Replaces [#MAX_AGE] after a revocation. A master's own connections fit into it one at a time.
    static final Duration MAX_AGE_AFTER_LEAK = Duration.ofSeconds(30);

    /// A revocation also covers the passwords that are retired this long after it, such as that in a routing map.
    private static final Duration LEAK_DURATION = Duration.ofMinutes(10);

    private final ClientRegistry clients;
    private final BooleanSupplier isFullSyncRunning;
    private final Clock clock;
    private final NodeLog log;

    /// When each client's login was first seen to be retired, by client id.
    private Map<Long, Long> retiredAtNanos = Map.of();

    private long nextRunNanos;
    private long leakEndsNanos;

    private record Retired(Client client, InternalUser user, Duration age) {
        /// Whether a failover or a quorum depends on the connection.
        boolean isVital() {
            return user == InternalUser.NODE || user == InternalUser.OPERATOR;
        }
    }

    /// @param isFullSyncRunning whether a replica or a backup is receiving a snapshot from this node
    public RetiredLogins(ClientRegistry clients, BooleanSupplier isFullSyncRunning, Clock clock, NodeLog log) {
        this.clients = clients;
        this.isFullSyncRunning = isFullSyncRunning;
        this.clock = clock;
        this.log = log;
        nextRunNanos = clock.nanos();
        leakEndsNanos = nextRunNanos;
    }

    /// Shortens all waits, because a password has leaked.
    void onRevocation() {
        leakEndsNanos = clock.nanos() + LEAK_DURATION.toNanos();
    }

    /// The number of connections that are yet to be closed.
    long count() {
        return clients.all().stream().filter(RetiredLogins::isOpenAndRetired).count();
    }

    private static boolean isOpenAndRetired(Client client) {
        return client.hasRetiredLogin() && !client.isClosing();
    }

    @Override
    public void tick(long nowNanos) {
        if (nowNanos - nextRunNanos < 0) {
            return;
        }
        nextRunNanos = nowNanos + INTERVAL.toNanos();
        boolean isLeak = nowNanos - leakEndsNanos < 0;
        List<Retired> all = findRetired(nowNanos);
        Stream<Retired> overdue = all.stream().filter(each -> isOverdue(each, isLeak));
        Optional<Retired> next = all.stream()
                .filter(each -> !isOverdue(each, isLeak) && (isLeak || isHarmlessToClose(each)))
                .min(Comparator.comparing(each -> each.user() == InternalUser.OPERATOR));
        List<Client> closing =
                Stream.concat(overdue, next.stream()).map(Retired::client).toList();
        closing.forEach(Client::kill);
        if (!closing.isEmpty()) {
            log.notice(
                    "Closed " + closing.size() + " of " + all.size() + " connections with a retired internal password");
        }
    }

    private List<Retired> findRetired(long nowNanos) {
        List<Retired> found = new ArrayList<>();
        Map<Long, Long> since = new HashMap<>();
        for (Client client : clients.all()) {
            if (isOpenAndRetired(client)) {
                long atNanos = retiredAtNanos.getOrDefault(client.id(), nowNanos);
                since.put(client.id(), atNanos);
                InternalUser user =
                        Objects.requireNonNull(client.internalLogin()).user();
                found.add(new Retired(client, user, Duration.ofNanos(nowNanos - atNanos)));
            }
        }
        retiredAtNanos = since;
        return found;
    }

    private static boolean isOverdue(Retired login, boolean isLeak) {
        return (isLeak && !login.isVital()) || login.age().compareTo(isLeak ? MAX_AGE_AFTER_LEAK : MAX_AGE) >= 0;
    }

    /// A full sync spares all replicas: its own would start over, and the others may be the whole quorum.
    private boolean isHarmlessToClose(Retired login) {
        return (login.isVital() || login.age().compareTo(SECRET_LAG) >= 0)
                && !(login.client().isReplica() && isFullSyncRunning.getAsBoolean());
    }
}
