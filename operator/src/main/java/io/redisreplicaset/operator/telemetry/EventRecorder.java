package io.redisreplicaset.operator.telemetry;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.MessageText;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes Kubernetes Events for a replica set to its namespace, so that `kubectl describe` shows them.
///
/// [#record] only enqueues. A dedicated thread writes, so a slow or unavailable API server delays no failover. An Event
/// is dropped and counted if the queue is full or the set exceeds its rate limit.
public final class EventRecorder implements AutoCloseable {
    public static final String COMPONENT = "redisreplicaset-operator";

    private static final int QUEUE_CAPACITY = 1_024;
    private static final int MAX_MESSAGE_CHARS = 1_024;
    private static final long POLL_MILLIS = 1_000;
    private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(2 * POLL_MILLIS);
    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);

    /// A sharded set emits these itself: once for its CRD, and only for the losses of shards that own slots.
    private static final Set<Reason> NOT_COPIED =
            Set.of(Reason.DATA_LOST, Reason.REPLICATED_DATA_LOST, Reason.CRD_OUTDATED);

    private record Entry(EventAggregator.Subject subject, Instant at) {}

    private final KubernetesClient client;
    private final String instance;
    private final OperatorMetrics metrics;
    private final InstantSource wallClock;
    private final Duration drainTimeout;
    private final BlockingQueue<Entry> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final EventAggregator memory = new EventAggregator();
    private final EventRateLimiter budget = new EventRateLimiter();
    private final Thread writer;

    /// The sharded set of each shard that this process watches.
    private final Map<SetReference, SetReference> parents = new ConcurrentHashMap<>();

    private volatile boolean isClosing;

    /// @param instance identifies this process in an Event's `reportingInstance`
    /// @param wallClock supplies the user-visible Event timestamps
    public EventRecorder(KubernetesClient client, String instance, OperatorMetrics metrics, InstantSource wallClock) {
        this(client, instance, metrics, wallClock, DRAIN_TIMEOUT);
    }

    /// @param drainTimeout how long `close` waits for the queue to drain
    EventRecorder(
            KubernetesClient client,
            String instance,
            OperatorMetrics metrics,
            InstantSource wallClock,
            Duration drainTimeout) {
        this.client = client;
        this.instance = instance;
        this.metrics = metrics;
        this.wallClock = wallClock;
        this.drainTimeout = drainTimeout;
        this.writer = Thread.ofVirtual().name("events").start(this::write);
    }

    void record(SetReference set, Reason reason, String message, Optional<String> node) {
        Entry entry = new Entry(subject(set, reason, message, node), wallClock.instant());
        if (!queue.offer(entry)) {
            metrics.eventDropped("queue full");
        }
    }

    void setParent(SetReference set, Optional<SetReference> parent) {
        parents.compute(set, (_, _) -> parent.orElse(null));
    }

    private static EventAggregator.Subject subject(
            SetReference set, Reason reason, String message, Optional<String> node) {
        String text = MessageText.abbreviate(message, MAX_MESSAGE_CHARS);
        return new EventAggregator.Subject(set, reason, node, text);
    }

    private void write() {
        try {
            while (!isClosing || !queue.isEmpty()) {
                Entry entry = queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (entry != null) {
                    write(entry);
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Entry entry) {
        if (!budget.allows(entry.subject().set(), entry.at())) {
            metrics.eventDropped("too many of one set");
            return;
        }
        send(entry);
        // The copy is not charged to the sharded set, so that many shards cannot crowd out its own Events.
        EventAggregator.Subject own = entry.subject();
        SetReference parent = parents.get(own.set());
        if (parent != null
                && own.reason().severity() == Reason.Severity.WARNING
                && !NOT_COPIED.contains(own.reason())) {
            String message = own.set().name() + ": " + own.message();
            send(new Entry(subject(parent, own.reason(), message, own.node()), entry.at()));
        }
    }

    private void send(Entry entry) {
        try {
            Optional<EventAggregator.RecordedEvent> again = memory.nextOccurrence(entry.subject(), entry.at());
            if (again.isEmpty() || !incrementCount(entry.subject(), again.get())) {
                create(entry);
            }
        } catch (RuntimeException failed) {
            metrics.eventDropped("API server");
            LOG.debug("an event of {} was not recorded", entry.subject().set(), failed);
        }
    }

    /// Updates an Event's count and last timestamp, or returns false if the Event no longer exists.
    private boolean incrementCount(EventAggregator.Subject subject, EventAggregator.RecordedEvent recorded) {
        String patch = "{\"count\":" + recorded.count() + ",\"lastTimestamp\":\"" + timestamp(recorded.last()) + "\"}";
        try {
            client.resource(named(subject.set(), recorded.name())).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            memory.remember(subject, recorded);
            metrics.wrote("event");
            return true;
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw refused;
            }
            memory.forget(subject);
            return false;
        }
    }

    private void create(Entry entry) {
        EventAggregator.Subject subject = entry.subject();
        String name = subject.set().name() + "."
                + HexFormat.of().toHexDigits(RandomGenerator.getDefault().nextLong());
        client.resource(event(subject, name, entry.at())).create();
        memory.remember(subject, new EventAggregator.RecordedEvent(name, entry.at(), entry.at(), 1));
        metrics.wrote("event");
    }

    /// Builds a stub Event to patch. Given only a name, the client would fetch the Event first.
    private static Event named(SetReference set, String name) {
        return new EventBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(set.namespace())
                .endMetadata()
                .build();
    }

    private Event event(EventAggregator.Subject subject, String name, Instant at) {
        SetReference set = subject.set();
        return new EventBuilder(named(set, name))
                .withNewInvolvedObject()
                .withApiVersion(RedisReplicaSet.GROUP + "/" + RedisReplicaSet.VERSION)
                .withKind(set.kind())
                .withNamespace(set.namespace())
                .withName(set.name())
                .withUid(set.uid())
                .endInvolvedObject()
                .withReason(subject.reason().word())
                .withMessage(subject.message())
                .withType(
                        switch (subject.reason().severity()) {
                            case NORMAL -> "Normal";
                            case WARNING -> "Warning";
                        })
                .withFirstTimestamp(timestamp(at))
                .withLastTimestamp(timestamp(at))
                .withCount(1)
                .withNewSource()
                .withComponent(COMPONENT)
                .endSource()
                .withReportingComponent(COMPONENT)
                .withReportingInstance(instance)
                .build();
    }

    /// Formats an Event timestamp, which has a resolution of one second.
    private static String timestamp(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /// Waits briefly for queued Events to be written, then stops the writer thread.
    @Override
    public void close() {
        isClosing = true;
        try {
            if (!writer.join(drainTimeout)) {
                writer.interrupt();
            }
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
    }
}
