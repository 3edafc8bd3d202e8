package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.BasePolicy;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.transfer.BackupFiles;
import io.redisreplicaset.operator.transfer.BackupSource;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the bases of one stream.
final class StreamUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(StreamUpkeep.class);

    /// Half of the time for which a data node keeps an unread snapshot.
    private static final Duration MAX_LAG = Duration.ofMinutes(30);

    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final ArchivedStream stream;
    private final Semaphore baseUploads;
    private final BasePace pace = new BasePace();
    private int failures;

    /// Whether the newest base has this archiver's recipients; empty until that is known.
    private Optional<Boolean> hasOwnKeys = Optional.empty();

    /// @param baseUploads lets one shard at a time save a base, which bounds the memory
    StreamUpkeep(ArchivedStream stream, Semaphore baseUploads) {
        this.stream = stream;
        this.baseUploads = baseUploads;
    }

    /// Takes a base if one is due.
    void takeBaseIfDue() throws IOException, InterruptedException {
        if (!isBaseDue()) {
            Thread.sleep(POLL_INTERVAL);
            return;
        }
        baseUploads.acquire();
        Base base;
        try {
            base = take((files, naming) -> source().saveTo(files, naming));
        } finally {
            baseUploads.release();
        }
        LOG.info("{}saved {}, {} bytes", stream.subject(), base.path(), base.bytes());
        awaitSegment(base.position());
    }

    /// @throws IOException also during the backoff after a failed base
    boolean isBaseDue() throws IOException {
        return (stream.read(BasePolicy::isDue) || needsOtherKeys())
                && pace.allowsAttempt(stream.now().steadyMillis());
    }

    /// Saves a base, and delays the next attempt according to the result.
    Base take(Snapshot source) throws IOException, InterruptedException {
        boolean wasRestorable = stream.read(Timeline::lastSegment)
                .filter(last -> stream.canRestore(last.end()))
                .isPresent();
        pace.began(stream.now().steadyMillis());
        try {
            Base base = save(source);
            pace.succeeded(wasRestorable, stream.now().steadyMillis());
            return base;
        } catch (IOException cause) {
            failures++;
            IOException failed = new IOException("cannot take a base: " + PlainReason.of(cause), cause);
            pace.failed(failed, stream.now().steadyMillis());
            throw failed;
        }
    }

    /// After a change of recipients, a base lets the new keys alone restore every later time.
    private boolean needsOtherKeys() throws IOException {
        if (hasOwnKeys.isEmpty()) {
            Optional<Base> newest =
                    stream.read(timeline -> timeline.bases().stream().max(Comparator.comparingLong(Base::millis)));
            if (newest.isPresent()) {
                hasOwnKeys = Optional.of(hasOwnKeys(newest.get()));
            }
        }
        return !hasOwnKeys.orElse(true);
    }

    private boolean hasOwnKeys(Base base) throws IOException {
        try (InputStream stored = stream.directory().read(base.path())) {
            return stream.directory().keys().wouldWrite(stored);
        } catch (DamagedFileException _) {
            return false;
        }
    }

    private BackupSource source() throws IOException, InterruptedException {
        SetNodes.Roles roles = stream.nodes().find();
        return new BackupSource(
                roles.forSnapshot(failures), roles.master(), stream.nodes().login(), Thread::sleep);
    }

    /// Provides an RDB.
    interface Snapshot {
        TransferResult saveTo(BackupFiles files, BackupSource.Naming naming) throws IOException, InterruptedException;
    }

    /// Saves a base, and adds it to the timeline.
    private Base save(Snapshot source) throws IOException, InterruptedException {
        AtomicReference<Base> named = new AtomicReference<>();
        TransferResult saved = source.saveTo(stream.directory().backupFiles(), (id, offset) -> {
            StreamPosition position = new StreamPosition(id, offset);
            Base base = new Base(stream.awaitMark(position, MAX_LAG), position, 0);
            stream.tail().uploadThrough(offset);
            named.set(base);
            return stream.directory().path() + base.path();
        });
        Base base = Objects.requireNonNull(named.get());
        Base complete = new Base(base.millis(), base.position(), saved.bytes());
        new BaseDirectory(stream.directory()).recordSize(complete);
        stream.add(complete);
        hasOwnKeys = Optional.of(true);
        return complete;
    }

    /// A base counts only once the segment with its offset is uploaded, and another would be due until then.
    private void awaitSegment(StreamPosition position) throws InterruptedException {
        long deadline = System.nanoTime() + UPLOAD_TIMEOUT.toNanos();
        while (!stream.canRestore(position)
                && (System.nanoTime() - deadline < 0 || !stream.spool().isEmpty())) {
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
