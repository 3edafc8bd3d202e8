package io.redisreplicaset.datanode.replication.master;

import java.util.List;
import java.util.Optional;

/// The arguments of a FAILOVER command. Decides the master's next step while its writes are paused.
///
/// @param target empty if any replica is acceptable
/// @param timeoutNanos how long the master waits for a replica to catch up, or [#NO_TIMEOUT]
/// @param isForced whether the target takes over at the timeout even if it has not caught up
/// @see <a href="https://redis.io/docs/latest/commands/failover/">FAILOVER</a>
public record FailoverRequest(Optional<Address> target, long timeoutNanos, boolean isForced) {
    public static final long NO_TIMEOUT = Long.MAX_VALUE;

    public FailoverRequest {
        if (isForced && (target.isEmpty() || timeoutNanos == NO_TIMEOUT)) {
            throw new IllegalArgumentException("a forced failover needs a target and a timeout");
        }
    }

    /// A replica's announced listening address.
    public record Address(String host, int port) {
        boolean isSameAs(Address other) {
            return port == other.port && host.equalsIgnoreCase(other.host);
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /// A replica that FAILOVER could promote.
    ///
    /// @param isOnline whether the replica's full sync, if it needed one, has been sent
    /// @param isCaughtUp whether the replica has acknowledged the entire replication stream
    public record Candidate(Address address, boolean isOnline, boolean isCaughtUp) {}

    /// The master's next step in the failover.
    public sealed interface Step {
        record Wait() implements Step {}

        record HandOver(Address to) implements Step {}

        /// Hand over although the target has not caught up. Writes that it has not received are lost.
        record Force(Address to) implements Step {}

        record GiveUp() implements Step {}
    }

    /// Returns the error reply if the target is not an online replica, otherwise empty.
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
            if (isWanted(replica) && replica.isOnline && replica.isCaughtUp) {
                return new Step.HandOver(replica.address);
            }
        }
        if (waitedNanos < timeoutNanos) {
            return new Step.Wait();
        }
        return isForced ? new Step.Force(target.orElseThrow()) : new Step.GiveUp();
    }

    /// Whether the replica may be the FAILOVER target. Port 0 means a tool that only reads the replication stream
    /// and cannot become master.
    private boolean isWanted(Candidate replica) {
        return replica.address.port != 0
                && target.map(replica.address::isSameAs).orElse(true);
    }
}
