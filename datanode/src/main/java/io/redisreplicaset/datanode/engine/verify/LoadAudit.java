package io.redisreplicaset.datanode.engine.verify;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.persistence.digest.DigestWriter;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Compares the data that a process loads at startup with what its writer recorded. It hashes on the main thread, so
/// it is only for a process without clients.
///
/// A member loads expired keys and fields too, and a digest reads no clock. The age of the data thus changes nothing.
public final class LoadAudit {
    /// The recorded values that the loaded data was compared with.
    public enum Check {
        /// The numbers of keys that the RDB announces.
        KEY_COUNT("KeyCount"),

        /// The digest at the end of the RDB.
        SNAPSHOT_DIGEST("SnapshotDigest"),

        /// The digest that a [DigestRecorder] put among the commands after the RDB.
        LOG_DIGEST("LogDigest");

        private final String word;

        Check(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    private final String id;
    private final Dataset dataset;
    private final Clock clock;
    private final Set<Check> checks = EnumSet.noneOf(Check.class);
    private Optional<String> mismatch = Optional.empty();
    private Optional<Digest> atMark = Optional.empty();
    private long hashingNanos;

    /// @param id selects the records in the log; those of verifications and other tests are skipped
    public LoadAudit(String id, Dataset dataset, Clock clock) {
        this.id = id;
        this.dataset = dataset;
        this.clock = clock;
    }

    /// Call it when an RDB has been loaded, before any command.
    public void snapshotLoaded(SnapshotLoad load) {
        checks.add(Check.KEY_COUNT);
        long keys = dataset.keyspace().size();
        if (keys != load.keysAnnounced()) {
            differs("its snapshot", load.keysAnnounced() + " keys", keys + " keys");
        }
        load.digest().ifPresent(recorded -> compare(Check.SNAPSHOT_DIGEST, "its snapshot", recorded, hash()));
    }

    /// Call it for each state record that is replayed.
    public void recordReplayed(String name, String value) {
        if (name.equals(VerifyCommand.RECORD) && value.equals(id)) {
            atMark = Optional.of(hash());
        } else if (name.equals(Digest.FIELD) && value.startsWith(id + " ")) {
            // The mark is missing if the snapshot was taken between the two records.
            Digest.parse(value.substring(id.length() + 1))
                    .ifPresent(recorded -> atMark.ifPresent(
                            loaded -> compare(Check.LOG_DIGEST, "the master after the log", recorded, loaded)));
        }
    }

    private Digest hash() {
        long beganNanos = clock.nanos();
        DigestWriter writer = new DigestWriter();
        dataset.functions().write(writer);
        writer.addAll(dataset.keyspace().reader());
        hashingNanos += clock.nanos() - beganNanos;
        return writer.digest();
    }

    private void compare(Check check, String original, Digest recorded, Digest loaded) {
        checks.add(check);
        if (!recorded.data().equals(loaded.data())) {
            differs(original, describeData(recorded), describeData(loaded));
        } else if (!recorded.expiries().equals(loaded.expiries())) {
            differs(original, "expiry times with the digest " + recorded.expiries(), loaded.expiries());
        }
    }

    private static String describeData(Digest digest) {
        return digest.keys() + " keys with the digest " + digest.data();
    }

    private void differs(String original, String expected, String actual) {
        if (mismatch.isEmpty()) {
            mismatch = Optional.of("the restored data differs from what was recorded of " + original + ": expected "
                    + expected + ", got " + actual);
        }
    }

    public Set<Check> checks() {
        return EnumSet.copyOf(checks);
    }

    /// The first difference.
    public Optional<String> mismatch() {
        return mismatch;
    }

    /// The time that the load would not have taken without this audit.
    public long hashingNanos() {
        return hashingNanos;
    }
}
