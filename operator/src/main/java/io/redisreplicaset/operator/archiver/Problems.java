package io.redisreplicaset.operator.archiver;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The latest failure of each part of an archiver. Each is logged once. Thread-safe.
final class Problems {
    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);

    /// The parts, the most telling first: a failing upload also stops the stream and the cuts.
    enum Part {
        STORE,
        STREAM,
        CUT,
        MASTER_CHECK,
        BASE,
        RETENTION,
        AUDIT;

        /// Whether its failure stops the archive, rather than only making it larger.
        boolean isVital() {
            return this != BASE && this != RETENTION && this != AUDIT;
        }
    }

    private record Key(Part part, String subject) {}

    private final Map<Key, String> messages =
            new ConcurrentSkipListMap<>(Comparator.comparing(Key::part).thenComparing(Key::subject));

    /// @param subject begins the message, such as `shard 2: `
    void failed(Part part, String subject, String why) {
        String message = subject + why;
        if (!message.equals(messages.put(new Key(part, subject), message))) {
            LOG.warn("{}", message);
        }
    }

    void succeeded(Part part, String subject) {
        if (messages.remove(new Key(part, subject)) != null) {
            LOG.info(
                    "{}the {} works again",
                    subject,
                    part.name().toLowerCase(Locale.ROOT).replace('_', ' '));
        }
    }

    /// The first message of the vital parts or of the others; empty if there is none.
    String first(boolean isVital) {
        return messages.entrySet().stream()
                .filter(entry -> entry.getKey().part.isVital() == isVital)
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }
}
