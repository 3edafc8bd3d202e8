package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.TimePrefixes;
import io.redisreplicaset.operator.transfer.BackupFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The bases of one stream, each of which is up to three files. A listing holds one base at a time.
record BaseDirectory(StreamDirectory stream) {
    private static final String SIZE_SUFFIX = ".size";

    /// The name of an RDB, and the suffix of a file that belongs to it.
    static final Pattern BASE_FILE = Pattern.compile("(.+\\.rdb)((?:\\.sha256|\\.\\d+\\.size)?(?:\\.partial)?)");

    /// The files of one base.
    ///
    /// @param sizes by suffix; that of the RDB is empty
    record Files(Base base, Map<String, Long> sizes) {
        /// A base of 0.4.0 has no file that names its size.
        boolean isComplete() {
            return base.bytes() > 0
                    && sizes.getOrDefault(BackupFiles.CHECKSUM_SUFFIX, 0L) >= BackupFiles.CHECKSUM_CHARS
                    && sizes.keySet().stream()
                            .filter(suffix -> suffix.endsWith(SIZE_SUFFIX))
                            .allMatch(sizeSuffix(base)::equals);
        }
    }

    private static String sizeSuffix(Base base) {
        return "." + base.bytes() + SIZE_SUFFIX;
    }

    /// Visits all bases in the order of their times, while the visitor returns true.
    void forEach(Predicate<Files> visitor) throws IOException {
        forEach("", visitor);
    }

    /// Like [#forEach(Predicate)], for the bases whose time begins with some digits.
    private void forEach(String digits, Predicate<Files> visitor) throws IOException {
        Grouping grouping = new Grouping(visitor);
        stream.store().list(stream.path() + Base.DIRECTORY + digits, grouping::add);
        grouping.endBase();
    }

    /// The files of one base are adjacent in a listing, because their names begin with that of the RDB.
    private static final class Grouping {
        private final Predicate<Files> visitor;
        private String rdbName = "";
        private Map<String, Long> sizes = new TreeMap<>();
        private boolean continues = true;

        Grouping(Predicate<Files> visitor) {
            this.visitor = visitor;
        }

        boolean add(String name, long bytes) {
            Matcher parts = BASE_FILE.matcher(name);
            if (parts.matches()) {
                if (!parts.group(1).equals(rdbName)) {
                    endBase();
                    rdbName = parts.group(1);
                }
                sizes.put(parts.group(2), bytes);
            }
            return continues;
        }

        void endBase() {
            Optional<Base> base = Base.parse(Base.DIRECTORY + rdbName, sizes.getOrDefault("", 0L));
            if (continues && base.isPresent()) {
                continues = visitor.test(new Files(base.get(), sizes));
            }
            sizes = new TreeMap<>();
        }
    }

    /// Visits the bases between two times, and others near them.
    void forEachAround(long fromMillis, long toMillis, Predicate<Files> visitor) throws IOException {
        for (String digits : TimePrefixes.covering(fromMillis, toMillis)) {
            forEach(digits, visitor);
        }
    }

    /// Lists the complete bases that a caller wants, of those between two times and near them.
    List<Base> around(long fromMillis, long toMillis, Predicate<Base> isWanted) throws IOException {
        List<Base> bases = new ArrayList<>();
        forEachAround(
                fromMillis,
                toMillis,
                files -> !files.isComplete() || !isWanted.test(files.base()) || bases.add(files.base()));
        return bases;
    }

    boolean hasComplete() throws IOException {
        List<Base> first = new ArrayList<>();
        forEach(files -> !(files.isComplete() && first.add(files.base())));
        return !first.isEmpty();
    }

    /// Lets later listings notice that a saved base is truncated.
    void recordSize(Base base) throws IOException {
        stream.writeEmpty(base.path() + sizeSuffix(base));
    }

    /// The checksum goes first, so that an interruption leaves no base that counts.
    void remove(Files files) throws IOException {
        stream.remove(files.base.path() + BackupFiles.CHECKSUM_SUFFIX);
        stream.remove(files.base.path());
        for (String suffix : files.sizes.keySet()) {
            if (StreamDirectory.intended(suffix).endsWith(SIZE_SUFFIX)) {
                stream.remove(files.base.path() + StreamDirectory.intended(suffix));
            }
        }
    }
}
