package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.VerificationResult;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.api.VerifiedNodeStatus;
import io.redisreplicaset.operator.text.Table;
import io.redisreplicaset.operator.verify.VerifyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs verify SET`: requests a verification of the set, or of all its shards at once, and prints the results.
@Command(
        name = "verify",
        description = "Checks that the replicas have the master's data. Exits with 3 on a mismatch, and with 4 if"
                + " not everything could be compared.")
final class VerifyCommand extends PluginCommand {
    private static final int MISMATCH = 3;
    private static final int INCONCLUSIVE = 4;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "Seconds to wait. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds = 600;

    @Override
    void checkOptions() throws PluginException {
        if (timeoutSeconds < 1) {
            throw new PluginException("--timeout: expected 1 or more, got " + timeoutSeconds);
        }
    }

    @Override
    int run(TargetSet target) throws PluginException, InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(timeoutSeconds).toNanos();
        List<TargetSet.Single> sets =
                target.replicaSets().stream().map(target::single).toList();
        List<Integer> codes = new ArrayList<>();
        for (String name : target.replicaSetNames()) {
            if (sets.stream().noneMatch(set -> set.name().equals(name))) {
                codes.add(notVerified(name, "it does not exist"));
            }
        }
        List<TargetSet.Single> requested = new ArrayList<>();
        for (TargetSet.Single set : sets) {
            Optional<String> obstacle = obstacle(set.resource());
            if (obstacle.isPresent()) {
                codes.add(notVerified(set.name(), obstacle.get()));
            } else {
                set.annotate(Map.of(VerifyRequest.ANNOTATION, Instant.now().toString()));
                requested.add(set);
            }
        }
        for (TargetSet.Single set : requested) {
            codes.add(await(set, deadline));
        }
        return codes.contains(MISMATCH) ? MISMATCH : codes.contains(INCONCLUSIVE) ? INCONCLUSIVE : 0;
    }

    /// A request for such a set would stay pending, and run when it is no longer expected.
    private static Optional<String> obstacle(RedisReplicaSet set) {
        if (set.getSpec().paused()) {
            return Optional.of("spec.paused is true");
        }
        return set.getSpec().hibernated() ? Optional.of("it is hibernated and has no pods") : Optional.empty();
    }

    private int notVerified(String set, String why) {
        print(set + " was not verified: " + why);
        return INCONCLUSIVE;
    }

    /// Waits for the result of the present annotation. If a later request has replaced ours, its result serves too.
    private int await(TargetSet.Single target, long deadlineNanos) throws PluginException, InterruptedException {
        while (true) {
            RedisReplicaSet set = target.reread().resource();
            VerificationStatus last = set.getStatus().verification();
            if (VerifyRequest.on(set).isEmpty()) {
                return notVerified(target.name(), "the annotation " + VerifyRequest.ANNOTATION + " was removed");
            }
            if (last != null && VerifyRequest.pending(set, set.getStatus()).isEmpty()) {
                return report(set, last);
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                return notVerified(
                        target.name(),
                        "no result within " + timeoutSeconds + " s. It will appear in status.verification, if the"
                                + " operator is running, and it and the CRDs are newer than 0.4.0");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private int report(RedisReplicaSet set, VerificationStatus record) {
        print(set.getMetadata().getName() + ": " + record.message());
        if (!record.nodes().isEmpty()) {
            Table.lines(
                            List.of("NODE", "KEYS", "DIGEST"),
                            record.nodes().stream().map(VerifyCommand::row).toList())
                    .forEach(this::print);
        }
        set.getStatus()
                .condition(ConditionType.DATA_MISMATCH)
                .filter(SetCondition::holds)
                .map(SetCondition::message)
                .ifPresent(this::print);
        if (record.result() == VerificationResult.EQUAL) {
            return 0;
        }
        return record.result() == VerificationResult.MISMATCH ? MISMATCH : INCONCLUSIVE;
    }

    private static List<String> row(VerifiedNodeStatus node) {
        return List.of(node.name(), Objects.toString(node.keys(), "-"), Objects.toString(node.digest(), "-"));
    }
}
