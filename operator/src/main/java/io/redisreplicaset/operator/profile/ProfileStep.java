package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.topology.Action;
import java.time.Instant;
import java.util.Optional;

/// The one thing to do next about a set's profile.
public sealed interface ProfileStep {
    /// Replace the stored profile, unless somebody else has; then tell the event.
    record Store(Profile profile, Optional<Action.Emit> event) implements ProfileStep {
        Store(Profile profile) {
            this(profile, Optional.empty());
        }

        Store(Profile profile, Reason reason, String message) {
            this(profile, Optional.of(Action.emit(reason, message)));
        }
    }

    /// Put a change in force on one node, and store it if the node takes it.
    record Try(String node, Proposal proposal) implements ProfileStep {
        public Store taken() {
            return new Store(
                    proposal.profile(),
                    Reason.CONFIG_APPLIED,
                    proposal.subject() + ": tried on " + node + ", goes to all nodes without a restart");
        }
    }

    /// Give a node the stored profile.
    record Send(String node) implements ProfileStep {}

    /// Tell applications the password of the user `default`: every node that serves takes it.
    record Publish() implements ProfileStep {}

    /// Nothing can be done now. The words are those of the condition `ConfigApplied`.
    ///
    /// @param until when the grace of a password ends
    record Rest(String reason, String message, Optional<Instant> until) implements ProfileStep {
        public static final String PENDING = "Pending";

        public SetCondition condition(Instant now, long generation) {
            ConditionStatus status = ConditionStatus.of(reason.equals(Reason.CONFIG_APPLIED.word()));
            return new SetCondition(ConditionType.CONFIG_APPLIED, status, reason, message, now, generation);
        }
    }
}
