package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Ancestry;
import io.redisreplicaset.operator.archive.Lineage;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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

    Lineage lineage() throws IOException {
        return lineage(restorable());
    }

    /// Whether each archive has a complete base, or a cut.
    Map<String, Boolean> restorable() throws IOException {
        Map<String, Boolean> isRestorable = new TreeMap<>();
        for (String name : names()) {
            ArchiveDirectory archive = sibling(name);
            isRestorable.put(
                    name,
                    archive.shards().isEmpty()
                            ? new BaseDirectory(archive.root()).hasComplete()
                            : CutDirectory.open(archive).firstAfter(-1).isPresent());
        }
        return isRestorable;
    }

    /// Like [#lineage(Map)], but empty if no other archive can have later writes than this one.
    Lineage lineageIfFollowed(Map<String, Boolean> isRestorable) throws IOException {
        for (var other : isRestorable.entrySet()) {
            if (!other.getKey().equals(name())
                    && (!other.getValue()
                            || new ArchiveFamily(sibling(other.getKey()))
                                    .parent()
                                    .filter(parent -> parent.name().equals(name()))
                                    .isPresent())) {
                return lineage(isRestorable);
            }
        }
        return new Lineage(List.of());
    }

    /// The lineage of some archives, given whether each can be restored. It measures only those whose length decides
    /// something, because that lists the end of each shard's log.
    Lineage lineage(Map<String, Boolean> isRestorable) throws IOException {
        Map<String, Ancestry.Parent> parents = new HashMap<>();
        for (String name : isRestorable.keySet()) {
            ancestry(sibling(name)).flatMap(Ancestry::parent).ifPresent(parent -> parents.put(name, parent));
        }
        List<Lineage.Member> members = new ArrayList<>();
        for (var archive : isRestorable.entrySet()) {
            String name = archive.getKey();
            boolean isMeasured = !archive.getValue()
                    || parents.values().stream()
                            .anyMatch(parent -> parent.name().equals(name));
            members.add(new Lineage.Member(
                    name,
                    Optional.ofNullable(parents.get(name)),
                    isMeasured ? length(sibling(name)) : 0,
                    archive.getValue()));
        }
        return new Lineage(members);
    }

    boolean hasRelatives() throws IOException {
        return names().size() > 1;
    }

    Optional<Ancestry.Parent> parent() throws IOException {
        return ancestry(own).flatMap(Ancestry::parent);
    }

    // ---- Beginning an archive

    /// Whether the archive has no files: it is new, or a volume has kept the directories of a deleted one.
    boolean isEmpty() throws IOException {
        if (ancestry(own).isPresent()) {
            return false;
        }
        for (StreamDirectory stream : streams(own)) {
            if (new LogDirectory(stream).firstFrom(0).isPresent()) {
                return false;
            }
        }
        return true;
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
        Optional<Ancestry.Parent> parent = name.flatMap(lineage::member).isPresent()
                ? Optional.of(new Ancestry.Parent(name.get(), length(sibling(name.get()))))
                : Optional.empty();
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
            Optional<Segment> last =
                    new LogDirectory(isSharded ? earlier.shard(shard.getKey()) : earlier.root()).last();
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
        if (isDue && hasRelatives() && hasExpiredItsBeginning()) {
            // The oldest goes first, because the later ones link it to this one.
            for (String name : lineage().supersededBy(name())) {
                delete(sibling(name));
            }
        }
    }

    /// Keeps a clock that was wrong when the archive began from deleting its parent early.
    private boolean hasExpiredItsBeginning() throws IOException {
        return new LogDirectory(streams(own).getFirst())
                .firstFrom(0)
                .filter(segment -> segment.number() > 1)
                .isPresent();
    }

    /// It fails at the first file that the store refuses to delete or keeps listing.
    private static void delete(ArchiveDirectory archive) throws IOException {
        long files = new ArchiveRemoval(archive).run();
        if (files == 0) {
            return;
        }
        LOG.info("deleted the {} files of the superseded archive {}", files, archive.path());
        try {
            archive.store().abortUploads(archive.root().path(), _ -> true);
        } catch (Store.CleanupRefused _) {
            // The bucket's own rule must abort any upload that a kill has left.
        }
    }

    // ---- Listings

    private static Optional<Ancestry> ancestry(ArchiveDirectory archive) throws IOException {
        List<Ancestry> found = new ArrayList<>();
        archive.root().list(Ancestry.DIRECTORY, (name, _) -> {
            Ancestry.parse(name).ifPresent(found::add);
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
            sum += new LogDirectory(stream).last().map(Segment::number).orElse(0L);
        }
        return sum;
    }
}
