package io.redisreplicaset.operator.archiver;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.StreamPosition;
import java.io.IOException;
import java.util.Optional;

/// Connects a [SimulatedArchiver] to a [SimulatedSet].
final class ModelFeed {
    private final SimulatedArchiver archiver;
    private final SimulatedSet set;

    /// The end of what the present connection has delivered.
    private Optional<StreamPosition> received = Optional.empty();

    ModelFeed(SimulatedArchiver archiver, SimulatedSet set) {
        this.archiver = archiver;
        this.set = set;
    }

    ArchiveReport report() {
        return archiver.report();
    }

    /// Reads one batch from the master, and then does all that is due. A failed step is tried again the next time.
    void step(long masterMillis) throws IOException, InterruptedException {
        read(masterMillis);
        maintain();
    }

    /// Does all that is due, without reading from the master.
    void maintain() throws InterruptedException {
        try {
            if (archiver.maintain()) {
                archiver.saveBase(set.position(), set.snapshot().getBytes(US_ASCII));
            }
        } catch (IOException _) {
            // The store has failed, or the stream has no mark for a base.
        }
    }

    private void read(long masterMillis) throws IOException {
        if (received.filter(end -> end.id().equals(set.position().id())).isEmpty()) {
            disconnect();
            Optional<StreamPosition> continued = archiver.connect().flatMap(set::continuation);
            received = Optional.of(continued.orElse(set.position()));
            archiver.begin(received.get(), continued.isEmpty());
        }
        int _ = archiver.take(
                set.batch(received.orElseThrow().offset(), masterMillis).getBytes(US_ASCII));
        received = Optional.of(set.position());
    }

    void disconnect() throws IOException {
        archiver.disconnect();
        received = Optional.empty();
    }
}
