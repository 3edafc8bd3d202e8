package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.ConfigKeys;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.profile.ProfileStep.Idle;
import io.redisreplicaset.operator.profile.ProfileStep.Store;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides the next step in rolling out changed settings, ACL users and passwords to the data nodes.
///
/// @param refusals the error for each change that a data node rejected
/// @param isPublished whether the Secret that applications read already holds the desired password
public record ProfilePlanner(
        RuntimeConfig stored,
        DesiredRuntimeConfig desiredConfig,
        List<ProfileNode> nodes,
        Map<ConfigChange, String> refusals,
        boolean isPublished,
        Instant now) {
    private static final Comparator<ProfileNode> MASTER_LAST = Comparator.comparing(ProfileNode::isMaster)
            .thenComparing(node -> !node.isUpToDate())
            .thenComparing(ProfileNode::name, Comparator.reverseOrder());

    public ProfileStep next() {
        return advanceSerial()
                .or(this::send)
                .or(() -> Rotation.begin(stored, desiredConfig))
                .or(this::retire)
                .or(this::rotateInternalPassword)
                .or(() -> Rotation.revoke(
                        stored, desiredConfig, internalPasswordStep().isPresent()))
                .or(this::noteRestart)
                .or(this::propose)
                .orElseGet(this::idle);
    }

    /// Raises the stored configuration's version number if a data node reports a higher one, because data nodes
    /// reject older versions. This happens after the configuration is restored from a backup. If the real cause is
    /// a stale cache, the write fails harmlessly.
    private Optional<ProfileStep> advanceSerial() {
        long latest = nodes.stream().mapToLong(ProfileNode::serial).max().orElse(0);
        return latest > stored.serial() ? Optional.of(new Store(stored.after(latest))) : Optional.empty();
    }

    private Stream<ProfileNode> behind() {
        return nodes.stream().filter(node -> node.serial() != stored.serial());
    }

    private Optional<ProfileStep> send() {
        return behind().filter(ProfileNode::answers).min(MASTER_LAST).map(node -> new ProfileStep.Send(node.name()));
    }

    private Optional<? extends ProfileStep> retire() {
        if (behind().anyMatch(ProfileNode::mayServe)) {
            return Optional.empty();
        }
        return isPublished
                ? Rotation.retire(stored, desiredConfig.grace(), now)
                : Optional.of(new ProfileStep.Publish());
    }

    private Optional<Store> internalPasswordStep() {
        return desiredConfig.setPassword().flatMap(wanted -> Rotation.ofInternalPassword(stored, wanted));
    }

    private Optional<Store> rotateInternalPassword() {
        return internalPasswordStep().filter(_ -> nodes.stream().allMatch(ProfileNode::answers));
    }

    private Optional<String> keysForRestart() {
        return Optional.of(ConfigKeys.readAtStart(desiredConfig.config()))
                .filter(wanted -> !wanted.equals(stored.startConfig()))
                .map(wanted -> ConfigChange.changedKeys(stored.startConfig(), wanted));
    }

    private Optional<Store> noteRestart() {
        RuntimeConfig next = stored.withConfig(stored.config(), ConfigKeys.readAtStart(desiredConfig.config()));
        return keysForRestart()
                .filter(_ -> nodes.stream().allMatch(node -> node.isUpToDate() && node.answers()))
                .map(keys -> new Store(next, Reason.CONFIG_APPLIED, keys + ": applied by restarting all nodes"));
    }

    private Optional<ProfileStep> propose() {
        return ConfigChange.all(stored, desiredConfig).stream()
                .filter(proposal -> !refusals.containsKey(proposal))
                .findFirst()
                .flatMap(this::trial);
    }

    private Optional<ProfileStep> trial(ConfigChange proposal) {
        List<ProfileNode> viable = nodes.stream()
                .filter(node -> node.state() != ProfileNode.State.REFUSES_TO_RUN)
                .toList();
        if (viable.isEmpty()) {
            // No data node is able to start, so store the change untested. It cannot break a running node, and it may
            // fix the startup failure.
            return Optional.of(new Store(proposal.profile()));
        }
        return viable.stream()
                .filter(node -> node.answers() && (!node.isMaster() || viable.size() == 1))
                .min(MASTER_LAST)
                .map(node -> new ProfileStep.Try(node.name(), proposal));
    }

    private Idle idle() {
        List<ConfigChange> open = ConfigChange.all(stored, desiredConfig);
        String refused = listed(open.stream().map(refusals::get).filter(Objects::nonNull));
        if (!refused.isEmpty()) {
            return idle(Reason.CONFIG_REJECTED.word(), refused);
        }
        Optional<String> keys = keysForRestart();
        if (keys.isPresent()) {
            return idle(
                    Reason.RESTART_REQUIRED.word(),
                    keys.get() + ": takes effect only at startup, so the nodes will be restarted");
        }
        if (!open.isEmpty()) {
            return idle(Idle.PENDING, open.getFirst().subject() + " is waiting for a reachable replica to validate it");
        }
        if (internalPasswordStep().isPresent()) {
            return idle(Idle.PENDING, "The internal password rotation is waiting until every node is reachable");
        }
        String late = listed(behind().filter(ProfileNode::mayServe).map(ProfileNode::name));
        if (!late.isEmpty()) {
            return idle(Idle.PENDING, "Not confirmed by " + late);
        }
        String lacking = listed(desiredConfig.rules().keySet().stream()
                .filter(user -> !desiredConfig.passwords().containsKey(user)));
        return lacking.isEmpty()
                ? idle(Reason.CONFIG_APPLIED.word(), "All serving nodes have the desired settings, users and passwords")
                : idle("SecretMissing", "No password can be read for user " + lacking);
    }

    private Idle idle(String reason, String message) {
        return new Idle(reason, message, Rotation.nextEndOfGrace(stored, desiredConfig.grace(), now));
    }

    private static String listed(Stream<String> parts) {
        return parts.collect(Collectors.joining("; "));
    }
}
