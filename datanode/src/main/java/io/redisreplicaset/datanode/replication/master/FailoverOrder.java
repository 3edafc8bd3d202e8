package io.redisreplicaset.datanode.replication.master;

import java.util.List;
import java.util.Optional;

/// What FAILOVER was asked to do, and what follows from it while the master waits with its writes held back.
///
/// @param target empty where any replica will do
/// @param timeoutNanos [#NO_TIMEOUT], or how long the master waits for a replica to have everything
/// @param isForced the target takes over at the timeout, whatever it lacks
/// @see <a href="https://redis.io/docs/latest/commands/failover/">FAILOVER</a>
public record FailoverOrder(Optional<Address> target, long timeoutNanos, boolean isForced) {
    public static final long NO_TIMEOUT = Long.MAX_VALUE;

    public FailoverOrder {
        if (isForced && (target.isEmpty() || timeoutNanos == NO_TIMEOUT)) {
            throw new IllegalArgumentException("a forced failover needs a target and a timeout");
        }
    }

    /// Where a replica has said that it listens.
    public record Address(String host, int port) {
        boolean isSameAs(Address other) {
            return port == other.port && host.equalsIgnoreCase(other.host);
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /// @param isOnline its full sync, if it needed one, has been sent
    /// @param hasEverything it has acked the whole history
    public record Candidate(Address address, boolean isOnline, boolean hasEverything) {}

    /// What the master does next.
    public sealed interface Step {
        record Wait() implements Step {}

        record HandOver(Address to) implements Step {}

        /// Writes that the target has not received are lost.
        record Force(Address to) implements Step {}

        record GiveUp() implements Step {}
    }

    /// The error for an order that can't be carried out with these replicas; empty where it can.
    public Optional<String> refusal(List<Candidate> replicas) {
        if (target.isEmpty()) {
            return Optional.empty();
        }
        List<Candidate> named = replicas.stream().filter(this::isWanted).toList();
        if (named.isEmpty()) {
            return Optional.of("ERR FAILOVER target HOST and PORT is not a replica.");
        }
        return named.stream().anyMatch(Candidate::isOnline)
                ? Optional.empty()
                : Optional.of("ERR FAILOVER target replica is not online.");
    }

    public Step next(List<Candidate> replicas, long waitedNanos) {
        for (Candidate replica : replicas) {
            if (isWanted(replica) && replica.isOnline && replica.hasEverything) {
                return new Step.HandOver(replica.address);
            }
        }
        if (waitedNanos < timeoutNanos) {
            return new Step.Wait();
        }
        return isForced ? new Step.Force(target.orElseThrow()) : new Step.GiveUp();
    }

    /// A tool that only reads the stream names no port, and can't be followed.
    private boolean isWanted(Candidate replica) {
        return replica.address.port != 0
                && target.map(replica.address::isSameAs).orElse(true);
    }
}
