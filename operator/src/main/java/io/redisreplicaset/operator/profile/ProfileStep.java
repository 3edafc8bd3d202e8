package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Instant;
import java.util.Optional;

/// The next step in applying a replica set's runtime configuration.
public sealed interface ProfileStep {
    /// Replace the stored runtime configuration by compare-and-swap, then emit `event`, if present.
    record Store(RuntimeConfig profile, Optional<Action.Emit> event) implements ProfileStep {
        Store(RuntimeConfig profile) {
            this(profile, Optional.empty());
        }

        Store(RuntimeConfig profile, Reason reason, String message) {
            this(profile, Optional.of(Action.emit(reason, message)));
        }
    }

    /// Apply a change to one data node, and store it if that node accepts it.
    record Try(String node, ConfigChange proposal) implements ProfileStep {
        public Store accepted() {
            return new Store(
                    proposal.profile(),
                    Reason.CONFIG_APPLIED,
                    proposal.subject() + ": validated on " + node + ", applying to all nodes without a restart");
        }
    }

    /// Send the stored settings, ACL users and passwords to a data node.
    record Send(String node) implements ProfileStep {}

    /// Publish the `default` user's password to applications, now that every serving data node accepts it.
    record Publish() implements ProfileStep {}

    /// Nothing to do now. The reason and message go into the `ConfigApplied` condition.
    ///
    /// @param until when the next password grace period ends
    record Idle(String reason, String message, Optional<Instant> until) implements ProfileStep {
        public static final String PENDING = "Pending";

        public SetCondition condition(Instant now, long generation) {
            ConditionStatus status = ConditionStatus.of(reason.equals(Reason.CONFIG_APPLIED.word()));
            return new SetCondition(ConditionType.CONFIG_APPLIED, status, reason, message, now, generation);
        }
    }
}
