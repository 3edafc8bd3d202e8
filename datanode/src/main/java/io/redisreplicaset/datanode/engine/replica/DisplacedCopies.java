package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.state.Dataset;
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
/// A copy stays until the user deletes it, newer copies outnumber it, or the next snapshot is expected to need its
/// space. That is an estimate, made once a second, so a save can still find the disk full. Main thread only; no method
/// waits for the disk.
public final class DisplacedCopies {
    private static final int MAX_COPIES = 3;
    private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;

    private final Environment env;
    private final Dataset dataset;
    private final SetMembership membership;
    private final SnapshotDisk disk;
    private List<Copy> copies = List.of();
    private long spareBytes;
    private boolean isListed;
    private int runningChecks;
    private long checkedNanos;
    private String loggedError = "";

    /// The copy that this process kept last. A heartbeat that arrives after the full sync may prove it redundant.
    private Optional<Kept> latest = Optional.empty();

    private record Kept(Copy copy, DataPosition position) {}

    DisplacedCopies(Environment env, Dataset dataset, SetMembership membership, SnapshotDisk disk) {
        this.env = env;
        this.dataset = dataset;
        this.membership = membership;
        this.disk = disk;
    }

    /// The copies in the data directory, the oldest first.
    public List<Copy> list() {
        return copies;
    }

    /// [MemberFiles#spareBytes] at the last check; 0 before the first.
    long spareBytes() {
        return spareBytes;
    }

    /// Called once a full sync has replaced the data in memory. If there may be a loss, saves and AOF rewrites wait
    /// until the files are kept.
    ///
    /// @param replaced the last position of the old data
    void dataReplaced(DataPosition replaced) {
        if (membership.mayLackAckedWritesOf(replaced)) {
            MemberFiles files = new MemberFiles(env.settings(), disk);
            dataset.state().beginKeepingFiles();
            disk.inBackground(() -> keep(files, replaced), this::finishKeeping);
        }
    }

    /// The result of [#keep].
    ///
    /// @param kept empty if the files hold no data, or on an error
    /// @param error empty on success
    private record Keeping(Optional<Kept> kept, String error) {}

    /// Runs on the disk thread.
    private static Keeping keep(MemberFiles files, DataPosition replaced) {
        try {
            Optional<DataPosition> saved = files.position(replaced);
            return saved.isEmpty()
                    ? new Keeping(Optional.empty(), "")
                    : new Keeping(Optional.of(new Kept(files.keep(saved.get()), saved.get())), "");
        } catch (IOException refused) {
            return new Keeping(Optional.empty(), DiskErrorText.of(refused));
        }
    }

    private void finishKeeping(Keeping result) {
        dataset.state().endKeepingFiles();
        String risk = "The full sync may lack writes that this node had saved";
        if (!result.error().isEmpty()) {
            env.log().warning(risk + ", and its files cannot be kept: " + result.error());
        }
        result.kept().ifPresent(kept -> {
            latest = result.kept();
            env.log().notice(risk + ". Kept them in " + kept.copy().name());
            makeSpaceFor(0);
        });
    }

    public void tick(long nowNanos) {
        boolean isDue = !isListed || nowNanos - checkedNanos >= CHECK_INTERVAL_NANOS;
        if (isDue && runningChecks == 0 && !dataset.state().isKeepingFiles() && membership.isMember()) {
            checkedNanos = nowNanos;
            makeSpaceFor(0);
        }
    }

    /// Deletes copies in the background, the oldest first, until the next snapshot and a file of this size fit. That
    /// happens before any file that is created later on the same disk thread.
    void makeSpaceFor(long fileBytes) {
        Optional<Copy> redundant =
                latest.filter(kept -> membership.contains(kept.position())).map(Kept::copy);
        if (redundant.isPresent()) {
            latest = Optional.empty();
        }
        MemberFiles files = new MemberFiles(env.settings(), disk);
        long memoryBytes = dataset.keyspace().memory().usedBytes();
        // Replaced data that is still being freed must not count against its own copy.
        boolean isFreeing = dataset.keyspace().hasPendingLazyFree();
        runningChecks++;
        disk.inBackground(
                () -> {
                    long snapshotBytes = files.nextSnapshotBytes(memoryBytes);
                    Trimmed trimmed = trim(files, redundant, fileBytes + (isFreeing ? 0 : snapshotBytes));
                    return new Check(trimmed, files.spareBytes(snapshotBytes));
                },
                this::checked);
    }

    private record Check(Trimmed trimmed, long spareBytes) {}

    /// The result of [#trim].
    ///
    /// @param deletions one log message for each deleted copy
    /// @param error empty if every deletion succeeded
    private record Trimmed(List<Copy> left, List<String> deletions, String error) {}

    /// Runs on the disk thread.
    private static Trimmed trim(MemberFiles files, Optional<Copy> redundant, long neededBytes) {
        List<Copy> left = new ArrayList<>(files.displaced().list());
        List<String> deletions = new ArrayList<>();
        try {
            files.displaced().removeUnfinished();
            if (redundant.isPresent() && left.contains(redundant.get())) {
                files.displaced().remove(redundant.get());
                left.remove(redundant.get());
                deletions.add("Deleted " + redundant.get().name() + ": the master has all of its writes");
            }
            for (Copy copy : List.copyOf(left)) {
                boolean isOutnumbered = !copy.hasNoPosition()
                        && left.stream().filter(each -> !each.hasNoPosition()).count() > MAX_COPIES;
                if (isOutnumbered || (files.takesSpace(copy) && !files.hasSpaceFor(neededBytes))) {
                    files.displaced().remove(copy);
                    left.remove(copy);
                    String why = isOutnumbered ? "there are newer copies" : "the next snapshot needs the space";
                    deletions.add("Deleted " + copy.name() + ": " + why);
                }
            }
            return new Trimmed(left, deletions, "");
        } catch (IOException refused) {
            return new Trimmed(left, deletions, DiskErrorText.of(refused));
        }
    }

    private void checked(Check check) {
        Trimmed result = check.trimmed();
        runningChecks--;
        isListed = true;
        spareBytes = check.spareBytes();
        copies = List.copyOf(result.left());
        result.deletions().forEach(env.log()::notice);
        if (!result.error().isEmpty() && !result.error().equals(loggedError)) {
            env.log().warning("Can't delete a displaced snapshot or AOF: " + result.error());
        }
        loggedError = result.error();
    }
}
