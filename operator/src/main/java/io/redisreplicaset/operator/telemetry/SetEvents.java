package io.redisreplicaset.operator.telemetry;

import io.redisreplicaset.operator.api.Reason;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports a user-visible event to the log, metrics and Kubernetes Events. Never throws or blocks. Thread-safe.
public final class SetEvents {
    private static final Logger LOG = LoggerFactory.getLogger("set");

    private final EventRecorder recorder;
    private final OperatorMetrics metrics;
    private final RepeatLimit failures;

    public SetEvents(EventRecorder recorder, OperatorMetrics metrics, InstantSource steadyClock) {
        this.failures = new RepeatLimit(steadyClock);
        this.recorder = recorder;
        this.metrics = metrics;
    }

    /// Logs, counts and records an event. Events for failed reconciles are rate-limited.
    ///
    /// @param node the data node that the event concerns, if any
    public void emit(SetReference set, Reason reason, String message, Optional<String> node) {
        if (reason == Reason.RECONCILE_FAILED && !failures.allows(set, message)) {
            return;
        }
        switch (reason.severity()) {
            case NORMAL -> LOG.info("{} {}: {}", set, reason.word(), message);
            case WARNING -> LOG.warn("{} {}: {}", set, reason.word(), message);
        }
        metrics.eventEmitted(reason);
        recorder.record(set, reason, message, node);
    }

    public void emit(SetReference set, Reason reason, String message) {
        emit(set, reason, message, Optional.empty());
    }

    /// Sets or clears the sharded set that gets a copy of this set's Warning Events. Copies are not logged or counted.
    public void setParent(SetReference set, Optional<SetReference> parent) {
        recorder.setParent(set, parent);
    }
}
