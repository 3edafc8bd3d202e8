package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.clusterimport.SourceNode;
import io.redisreplicaset.operator.clusterimport.SourceSurvey;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.source.SourceAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Repeats the survey of the Redis Cluster being imported in the background, one at a time.
final class SourceSurveys {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /// Ends a survey that a node prolongs by replying very slowly.
    private static final Duration MAX_DURATION = Duration.ofMinutes(1);

    private record Request(SourceSurvey.Kind kind, SourceAccess.Known access) {}

    private record Result(Request request, SourceSurvey survey) {}

    private final Runnable wake;

    /// Lets a cancelled cut-over be repeated although its closure has no name.
    private final Set<String> closedIds = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Thread running;
    private volatile @Nullable Result last;
    private Instant startedAt = Instant.MIN;

    SourceSurveys(Runnable wake) {
        this.wake = wake;
    }

    /// The latest survey, if it was made with these connection settings.
    Optional<SourceSurvey> latest(SourceAccess access) {
        return switch (access) {
            case SourceAccess.Lacking(String why) -> Optional.of(SourceSurvey.failed(SourceSurvey.Kind.READ, why));
            case SourceAccess.Known known ->
                Optional.ofNullable(last)
                        .filter(result -> result.request.access.equals(known))
                        .map(Result::survey);
        };
    }

    /// Starts a survey if the latest one is old or of another kind.
    void refresh(
            SourceSurvey.Kind kind,
            SourceAccess.Known access,
            List<ClusterSourceStatus.Master> masters,
            ReplyBudget budget,
            Instant now) {
        if (running != null) {
            if (now.isAfter(startedAt.plus(MAX_DURATION))) {
                interrupt();
            }
            return;
        }
        Request request = new Request(kind, access);
        Result previous = last;
        if (previous != null && previous.request.equals(request) && now.isBefore(startedAt.plus(INTERVAL))) {
            return;
        }
        List<SourceNode> lastReached = latest(access).map(SourceSurvey::nodes).orElse(List.of());
        Thread thread = Thread.ofVirtual().name("source-survey").unstarted(() -> {
            last = new Result(request, SourceSurveyor.survey(kind, access, masters, lastReached, closedIds, budget));
            running = null;
            wake.run();
        });
        startedAt = now;
        running = thread;
        thread.start();
    }

    /// Makes the running survey fail. Thread-safe.
    void interrupt() {
        Optional.ofNullable(running).ifPresent(Thread::interrupt);
    }
}
