package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Ancestry;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.Lineage;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One archive and those beside it, which earlier and later sets of the same name have written. It reads their
/// [Lineage] without listing their logs, records the archive's place in it, and deletes what the archive supersedes.
record ArchiveFamily(ArchiveDirectory own) {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveFamily.class);

    /// The archive's name in the [Lineage].
    String name() {
        return own.path().substring(own.path().lastIndexOf('/') + 1);
    }

    /// The directory of the set, with a slash at its end; empty at the root of the store.
    private String setPath() {
        return own.path().substring(0, own.path().lastIndexOf('/') + 1);
    }

    ArchiveDirectory sibling(String name) {
        return new ArchiveDirectory(own.store(), setPath() + name, own.keys());
    }

    /// An archive with a name of the user's choice has no relatives.
    private List<String> names() throws IOException {
        return !name().startsWith(BackupNames.ARCHIVE_PREFIX) || setPath().isEmpty()
                ? List.of()
                : own.store().subdirectories(setPath()).stream()
                        .filter(name -> name.startsWith(BackupNames.ARCHIVE_PREFIX))
                        .toList();
    }

    /// Counts an archive as restorable if it has a complete base, or a cut.
    Lineage lineage() throws IOException {
        List<Lineage.Member> members = new ArrayList<>();
        for (String name : names()) {
            ArchiveDirectory archive = sibling(name);
            boolean isRestorable = archive.shards().isEmpty()
                    ? !archive.root().bases().isEmpty()
                    : first(archive.root(), Cut.DIRECTORY, Cut::parse).isPresent();
            members.add(new ArchiveFamily(archive).member(isRestorable));
        }
        return new Lineage(members);
    }

    Lineage.Member member(boolean isRestorable) throws IOException {
        return new Lineage.Member(name(), parent(), length(own), isRestorable);
    }

    Optional<Ancestry.Parent> parent() throws IOException {
        return ancestry(own).flatMap(Ancestry::parent);
    }

    // ---- Beginning an archive

    /// Whether the archive has no files: it is new, or a volume has kept the directories of a deleted one.
    boolean isEmpty() throws IOException {
        return ancestry(own).isEmpty() && length(own) == 0;
    }

    /// Writes the [Ancestry] of a new archive. Its parent is the archive that the set was restored from, or else that
    /// of an earlier set whose volumes it has kept.
    ///
    /// @param restoredFrom the path of the former, or of one of its streams
    void begin(ArchivedSet set, Optional<String> restoredFrom, long nowMillis) throws IOException {
        Lineage lineage = lineage();
        List<String> continued = new ArrayList<>();
        for (String head : lineage.heads()) {
            if (isContinuedBy(head, set)) {
                continued.add(head);
            }
        }
        // Kept volumes may have been restored long ago, so they decide first.
        Optional<String> name = continued.size() == 1
                ? Optional.of(continued.getFirst())
                : restoredFrom
                        .filter(path -> path.startsWith(setPath()))
                        .map(path -> path.substring(setPath().length()).split("/", -1)[0]);
        Optional<Ancestry.Parent> parent =
                name.flatMap(lineage::member).map(member -> new Ancestry.Parent(member.name(), member.length()));
        Ancestry ancestry = new Ancestry(nowMillis, Ancestry.identityOf(set.setId()), parent);
        own.root().writeEmpty(ancestry.path());
    }

    /// A set of the same identity may have come back empty or from old volumes, so its offsets count too.
    private boolean isContinuedBy(String name, ArchivedSet set) throws IOException {
        ArchiveDirectory earlier = sibling(name);
        // Without an ancestry there is only the name, which the set's UID gave it. The first UID is the identity.
        boolean isSameSet = ancestry(earlier)
                .map(its -> its.identity().equals(Ancestry.identityOf(set.setId())))
                .orElseGet(() -> set.setId().startsWith(name.substring(BackupNames.ARCHIVE_PREFIX.length())));
        if (!isSameSet) {
            return false;
        }
        boolean isSharded = !earlier.shards().isEmpty();
        for (var shard : set.offsets().entrySet()) {
            Optional<Segment> last = lastSegment(isSharded ? earlier.shard(shard.getKey()) : earlier.root());
            if (last.filter(segment -> segment.lastOffset() > shard.getValue()).isPresent()) {
                return false;
            }
        }
        return true;
    }

    // ---- Retention

    /// Deletes the archives that this one supersedes, once it covers a whole retention period itself. Until then the
    /// user may still want another point of them, however old they are.
    ///
    /// @param floorMillis the earliest time that must stay restorable; empty while nothing may be deleted
    void expire(Optional<Long> floorMillis) throws IOException {
        boolean isDue = ancestry(own)
                .filter(ancestry -> ancestry.parent().isPresent())
                .flatMap(ancestry -> floorMillis.filter(floor -> floor > ancestry.millis()))
                .isPresent();
        if (isDue && hasExpiredItsBeginning()) {
            // The oldest goes first, because the later ones link it to this one.
            for (String name : lineage().supersededBy(name())) {
                delete(sibling(name));
            }
        }
    }

    /// Keeps a clock that was wrong when the archive began from deleting its parent early.
    private boolean hasExpiredItsBeginning() throws IOException {
        return first(streams(own).getFirst(), Segment.DIRECTORY, Segment::parse)
                .filter(segment -> segment.number() > 1)
                .isPresent();
    }

    private static void delete(ArchiveDirectory archive) throws IOException {
        AtomicLong files = new AtomicLong();
        archive.store().list(archive.path() + "/", (name, _) -> {
            try {
                archive.store().remove(archive.path() + "/" + name);
            } catch (Store.CleanupRefused _) {
                // The file is deleted. The bucket's own rule must abort any upload that a kill has left.
            }
            files.incrementAndGet();
            return true;
        });
        if (files.get() > 0) {
            LOG.info("deleted the {} files of the superseded archive {}", files, archive.path());
        }
    }

    // ---- Listings

    private static Optional<Ancestry> ancestry(ArchiveDirectory archive) throws IOException {
        return first(archive.root(), Ancestry.DIRECTORY, Ancestry::parse);
    }

    private static <T> Optional<T> first(StreamDirectory stream, String directory, Function<String, Optional<T>> parser)
            throws IOException {
        List<T> found = new ArrayList<>();
        stream.store().list(stream.path() + directory, (name, _) -> {
            parser.apply(directory + name).ifPresent(found::add);
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    private static List<StreamDirectory> streams(ArchiveDirectory archive) throws IOException {
        List<Integer> shards = archive.shards();
        return shards.isEmpty()
                ? List.of(archive.root())
                : shards.stream().map(archive::shard).toList();
    }

    private static long length(ArchiveDirectory archive) throws IOException {
        long sum = 0;
        for (StreamDirectory stream : streams(archive)) {
            sum += lastSegment(stream).map(Segment::number).orElse(0L);
        }
        return sum;
    }

    /// Lists only the last directory of the log that has a segment.
    private static Optional<Segment> lastSegment(StreamDirectory stream) throws IOException {
        List<Segment> last = new ArrayList<>();
        List<String> groups = stream.store().subdirectories(stream.path() + Segment.DIRECTORY);
        for (int i = groups.size() - 1; i >= 0 && last.isEmpty(); i--) {
            stream.forEachSegment(Segment.DIRECTORY + groups.get(i) + "/", (segment, _) -> {
                last.clear();
                last.add(segment);
            });
        }
        return last.stream().findFirst();
    }
}
