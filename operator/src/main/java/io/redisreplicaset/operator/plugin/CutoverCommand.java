package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.source.CutoverMode;
import io.redisreplicaset.operator.source.DesiredSource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs cutover SET`: ends a migration by moving writes from the external server in `spec.source` to the set.
@Command(name = "cutover", description = "Moves writes from spec.source to the set without losing any.")
final class CutoverCommand extends PluginCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /// How long the set may take to get a master and a link to its source, as after a failover.
    private static final Duration LINK_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// How long to wait for the Event that explains a failed cut-over. The operator writes Events asynchronously,
    /// so it may appear after the request annotation is removed.
    private static final Duration EVENT_DELAY = Duration.ofSeconds(1);

    @Option(
            names = "--unfenced",
            description = "For a source whose writes cannot be blocked. Stop all its writers first.")
    private boolean isUnfenced;

    @Option(
            names = "--force",
            description = "For a source that is down. Writes that the set has not replicated are lost.")
    private boolean isForced;

    @Override
    void checkOptions() throws PluginException {
        if (isForced && isUnfenced) {
            throw new PluginException("expected --force or --unfenced, got both");
        }
    }

    @Override
    int run(TargetSet target) throws PluginException, InterruptedException {
        CutoverRequest request = new CutoverRequest(awaitLink(target), mode());
        Optional<String> earlier = request.doneEarlier();
        if (earlier.isPresent()) {
            print(earlier.get());
            return 0;
        }
        target.annotate(Map.of(DesiredSource.CUTOVER, request.annotation()));
        ImportingSet after = awaitResult(target);
        Optional<String> outcome = request.outcome(after);
        if (outcome.isEmpty()) {
            Thread.sleep(EVENT_DELAY);
            throw new PluginException(target.name() + " was not cut over: "
                    + target.named().lastFailure(after.resource(), Reason.CUTOVER_FAILED));
        }
        print(outcome.get());
        return 0;
    }

    private CutoverMode mode() {
        if (isForced) {
            return CutoverMode.FORCED;
        }
        return isUnfenced ? CutoverMode.UNFENCED : CutoverMode.SAFE;
    }

    private ImportingSet awaitLink(TargetSet target) throws PluginException, InterruptedException {
        Predicate<ImportingSet> isConnecting = set -> new CutoverRequest(set, mode()).awaitsLink();
        ImportingSet set = ImportingSet.of(target);
        if (!isConnecting.test(set)) {
            return set;
        }
        warn(set.sourceMessage() + ". Waiting for up to " + LINK_TIMEOUT.toSeconds() + " s");
        return pollWhile(isConnecting, target, LINK_TIMEOUT);
    }

    /// Waits for the operator to remove the request annotation. It does so when writes have permanently moved to
    /// this replica set, or when the move has failed.
    private static ImportingSet awaitResult(TargetSet target) throws PluginException, InterruptedException {
        ImportingSet set = pollWhile(ImportingSet::hasCutoverRequest, target, TIMEOUT);
        if (set.hasCutoverRequest()) {
            throw new PluginException("the cut-over is not finished after " + TIMEOUT.toSeconds() + " s. "
                    + set.sourceMessage()
                    + ". The request is still pending. Once the set takes writes it cannot be undone;"
                    + " before that, to cancel it: " + target.kubectl("annotate") + " " + DesiredSource.CUTOVER
                    + "-");
        }
        return set;
    }

    /// Returns the set as it was last read, also after the timeout.
    private static ImportingSet pollWhile(Predicate<ImportingSet> isPending, TargetSet target, Duration timeout)
            throws PluginException, InterruptedException {
        long began = System.nanoTime();
        ImportingSet set = ImportingSet.of(target.reread());
        while (isPending.test(set) && System.nanoTime() - began <= timeout.toNanos()) {
            Thread.sleep(POLL_INTERVAL);
            set = ImportingSet.of(target.reread());
        }
        return set;
    }
}
