package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Ancestry;
import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.transfer.BackupFiles;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A file that an archiver has written, or has begun to write, recognized by its name.
///
/// @param millis the latest time in its name; 0 if it has none
record ArchiveFile(Kind kind, long millis) {
    /// The kinds in the order in which an archive is removed. Each state on the way restores the same data for a target
    /// as the whole archive, or refuses it.
    enum Kind {
        /// A cache must not outlast the files that it names.
        INDEX,

        /// Without these, no base counts and nothing can be restored. Had the last segments or cuts gone first, the
        /// latest point would have moved back in silence.
        CHECKSUM,

        /// Without these, a sharded set's archive no longer counts as its parent's successor.
        CUT,

        /// Bases, segments, flushes and the marks of damage.
        DATA,

        /// The ancestry and the writers, which keep the archive's place in its lineage and other sets out of it.
        IDENTITY
    }

    private static final Pattern NAME =
            Pattern.compile("(?:shard-\\d{1,2}/)?(.*?)(?:" + Pattern.quote(DirectoryStore.PARTIAL_SUFFIX) + ")?");
    private static final Pattern WRITER = Pattern.compile("writers/\\d+-[\\w-]*");

    /// @param path relative to the archive's directory
    /// @return empty for a foreign file
    static Optional<ArchiveFile> parse(String path) {
        Matcher parts = NAME.matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = parts.group(1);
        if (ArchiveIndex.isName(name)) {
            return Optional.of(new ArchiveFile(Kind.INDEX, 0));
        }
        if (name.startsWith(StreamDirectory.DAMAGED)) {
            return ofStream(name.substring(StreamDirectory.DAMAGED.length())).map(_ -> new ArchiveFile(Kind.DATA, 0));
        }
        return ofStream(name)
                .or(() -> Cut.parse(name).map(cut -> new ArchiveFile(Kind.CUT, cut.millis())))
                .or(() -> Ancestry.parse(name).map(ancestry -> new ArchiveFile(Kind.IDENTITY, ancestry.millis())))
                .or(() -> Optional.of(new ArchiveFile(Kind.IDENTITY, 0))
                        .filter(_ -> WRITER.matcher(name).matches()));
    }

    private static Optional<ArchiveFile> ofStream(String name) {
        Matcher ofBase = BaseDirectory.BASE_FILE.matcher(name);
        if (ofBase.matches()) {
            Kind kind = BackupFiles.CHECKSUM_SUFFIX.equals(ofBase.group(2)) ? Kind.CHECKSUM : Kind.DATA;
            return Base.parse(ofBase.group(1), 0).map(base -> new ArchiveFile(kind, base.millis()));
        }
        return Segment.parse(name)
                .map(segment -> segment.times().map(Window::toMillis).orElse(0L))
                .or(() -> Flush.parse(name).map(Flush::millis))
                .map(millis -> new ArchiveFile(Kind.DATA, millis));
    }
}
