package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.source.DesiredSource;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubectl rrs cutover SET`: ends a migration by moving writes from the external server in `spec.source` to the set.
@Command(name = "cutover", description = "Moves writes from spec.source to the set without losing any.")
final class CutoverCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// How long to wait for the Event that explains a failed cut-over. The operator writes Events asynchronously,
    /// so it may appear after the request annotation is removed.
    private static final Duration EVENT_DELAY = Duration.ofSeconds(1);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private SetOptions choice = new SetOptions();

    @Option(
            names = "--unfenced",
            description = "For a source whose writes cannot be blocked. Stop all its writers first.")
    private boolean isUnfenced;

    @Option(
            names = "--force",
            description = "For a source that is down. Writes that the set has not replicated are lost.")
    private boolean isForced;

    @Override
    public Integer call() throws PluginException, InterruptedException {
        if (isForced && isUnfenced) {
            throw new PluginException("wanted --force or --unfenced, got both");
        }
        try (NamedSet named = choice.open()) {
            RedisReplicaSet set = named.read();
            if (!isCutOver(set)) {
                named.annotate(DesiredSource.CUTOVER, annotationValue(named, set));
                set = await(named);
            }
            spec.commandLine().getOut().println(sourceMessage(set));
            return 0;
        }
    }

    /// Returns the annotation value that asks the operator to move writes from the external server to this replica
    /// set. Fails if that cannot run now, because the request would stay pending and run unexpectedly later.
    private String annotationValue(NamedSet named, RedisReplicaSet set) throws PluginException {
        Phase phase = set.getStatus().phase();
        if (phase == Phase.PAUSED || phase == Phase.INVALID) {
            throw new PluginException(
                    named.name() + " cannot be cut over now: " + set.getStatus().phaseReason());
        }
        SourceStatus source = set.getStatus().source();
        if (source == null || source.dataName() == null) {
            throw new PluginException(sourceMessage(set));
        }
        if (isForced) {
            return DesiredSource.FORCE + source.dataName();
        }
        if (source.state() != SourceState.FOLLOWING && source.state() != SourceState.CUTTING_OVER) {
            throw new PluginException("the set is not replicating from its source. " + sourceMessage(set));
        }
        return isUnfenced ? DesiredSource.UNFENCED : DesiredSource.SAFE;
    }

    /// Waits for the operator to remove the request annotation. It does so when writes have permanently moved to
    /// this replica set, or when the move has failed.
    private RedisReplicaSet await(NamedSet named) throws PluginException, InterruptedException {
        long began = System.nanoTime();
        RedisReplicaSet set = named.read();
        while (set.getMetadata().getAnnotations().containsKey(DesiredSource.CUTOVER)) {
            if (System.nanoTime() - began > TIMEOUT.toNanos()) {
                throw new PluginException("the cut-over is not finished after " + TIMEOUT.toSeconds() + " s. "
                        + sourceMessage(set)
                        + ". The request is still pending; to cancel it: kubectl -n " + named.namespace()
                        + " annotate rrs "
                        + named.name() + " " + DesiredSource.CUTOVER + "-");
            }
            Thread.sleep(POLL_INTERVAL);
            set = named.read();
        }
        // A null status.source also counts as success. If the user has removed spec.source, the operator clears
        // status.source as soon as the migration completes.
        if (!isCutOver(set) && set.getStatus().source() != null) {
            Thread.sleep(EVENT_DELAY);
            throw new PluginException(
                    named.name() + " was not cut over: " + named.lastFailure(set, Reason.CUTOVER_FAILED));
        }
        return set;
    }

    private static boolean isCutOver(RedisReplicaSet set) {
        SourceStatus source = set.getStatus().source();
        return source != null && source.state() == SourceState.CUT_OVER;
    }

    private static String sourceMessage(RedisReplicaSet set) {
        return set.getStatus().conditions().stream()
                .filter(condition -> condition.type() == ConditionType.SOURCE_LINKED)
                .map(SetCondition::message)
                .findFirst()
                .orElse(set.getMetadata().getName() + " has no source");
    }
}
