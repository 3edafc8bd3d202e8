package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.membership.DataPosition;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles.Copy;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps a member's snapshot or AOF aside when a full sync brings data that may lack its acknowledged writes.
///
/// A copy stays until the user deletes it, newer copies outnumber it, or the next snapshot needs its space. So it
/// never makes a save or a full sync fail. Main thread only.
public final class DisplacedCopies {
    private static final int MAX_COPIES = 3;
    private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;

    private final Environment env;
    private final Keyspace keyspace;
    private final SetMembership membership;
    private final SnapshotDisk disk;
    private List<Copy> copies = List.of();
    private boolean isListed;
    private int runningChecks;
    private long checkedNanos;
    private String loggedError = "";

    /// The copy that this process kept last. A heartbeat that arrives after the full sync may prove it redundant.
    private Optional<Kept> latest = Optional.empty();

    private record Kept(Copy copy, DataPosition position) {}

    DisplacedCopies(Environment env, Keyspace keyspace, SetMembership membership, SnapshotDisk disk) {
        this.env = env;
        this.keyspace = keyspace;
        this.membership = membership;
        this.disk = disk;
    }

    /// The copies in the data directory, the oldest first.
    public List<Copy> list() {
        return copies;
    }

    /// Called once a full sync has replaced the data in memory. It waits for the disk if there may be a loss, because
    /// the save of the new data must not overtake it.
    ///
    /// @param replaced the last position of the old data
    void dataReplaced(DataPosition replaced) {
        if (!membership.mayLackAckedWritesOf(replaced)) {
            return;
        }
        MemberFiles files = new MemberFiles(env.settings(), disk);
        try {
            Optional<DataPosition> lost =
                    disk.await(() -> files.position(replaced)).filter(membership::mayLackAckedWritesOf);
            if (lost.isPresent()) {
                Copy copy = disk.await(() -> files.keep(lost.get()));
                latest = Optional.of(new Kept(copy, lost.get()));
                env.log().notice("The full sync may lack writes that this node had saved. Kept them in " + copy.name());
                makeSpaceFor(nextSnapshotBytes());
            }
        } catch (IOException refused) {
            env.log()
                    .warning("The full sync may lack writes that this node had saved, and its files cannot be kept: "
                            + DiskErrorText.of(refused));
        }
    }

    public void tick(long nowNanos) {
        boolean isDue = !isListed || (!copies.isEmpty() && nowNanos - checkedNanos >= CHECK_INTERVAL_NANOS);
        if (isDue && runningChecks == 0 && membership.isMember()) {
            checkedNanos = nowNanos;
            makeSpaceFor(nextSnapshotBytes());
        }
    }

    /// An upper estimate. It is 0 while memory is being freed, or the replaced data would count against its own copy.
    private long nextSnapshotBytes() {
        return keyspace.hasPendingLazyFree() ? 0 : keyspace.memory().usedBytes();
    }

    /// Deletes copies in the background, the oldest first, until a snapshot of this size fits. That happens before any
    /// file that is created later on the same disk thread.
    void makeSpaceFor(long snapshotBytes) {
        Optional<Copy> redundant =
                latest.filter(kept -> membership.contains(kept.position())).map(Kept::copy);
        if (redundant.isPresent()) {
            latest = Optional.empty();
        }
        MemberFiles files = new MemberFiles(env.settings(), disk);
        runningChecks++;
        disk.inBackground(() -> trim(files, redundant, snapshotBytes), this::checked);
    }

    /// The result of [#trim].
    ///
    /// @param deletions one log message for each deleted copy
    /// @param error empty if every deletion succeeded
    private record Trimmed(List<Copy> left, List<String> deletions, String error) {}

    /// Runs on the disk thread.
    private static Trimmed trim(MemberFiles files, Optional<Copy> redundant, long snapshotBytes) {
        List<Copy> left = new ArrayList<>(files.displaced().list());
        List<String> deletions = new ArrayList<>();
        try {
            files.displaced().removeUnfinished();
            if (redundant.isPresent() && left.contains(redundant.get())) {
                files.displaced().remove(redundant.get());
                left.remove(redundant.get());
                deletions.add("Deleted " + redundant.get().name() + ": the master has all of its writes");
            }
            while (left.size() > MAX_COPIES || (!left.isEmpty() && !files.hasSpaceFor(snapshotBytes))) {
                String why = left.size() > MAX_COPIES ? "there are newer copies" : "the next snapshot needs the space";
                files.displaced().remove(left.getFirst());
                deletions.add("Deleted " + left.removeFirst().name() + ": " + why);
            }
            return new Trimmed(left, deletions, "");
        } catch (IOException refused) {
            return new Trimmed(left, deletions, DiskErrorText.of(refused));
        }
    }

    private void checked(Trimmed result) {
        runningChecks--;
        isListed = true;
        copies = List.copyOf(result.left());
        result.deletions().forEach(env.log()::notice);
        if (!result.error().isEmpty() && !result.error().equals(loggedError)) {
            env.log().warning("Can't delete a displaced snapshot or AOF: " + result.error());
        }
        loggedError = result.error();
    }
}
