package io.redisreplicaset.datanode.replication;

import java.util.Optional;

/// The header line of the RDB in a full sync, which determines how the replica detects its end.
///
/// A complete file is announced by its length. A snapshot that is sent while being written ends with a random EOF mark,
/// which the header announces. Neither form has a trailing CRLF.
public sealed interface SnapshotFraming {
    /// The length of an EOF mark.
    int MARK_BYTES = 40;

    /// The header line, without CRLF.
    String header();

    /// A snapshot of known length, announced as `$<bytes>`.
    record OfLength(long bytes) implements SnapshotFraming {
        public OfLength {
            if (bytes < 0) {
                throw new IllegalArgumentException("snapshot length: expected 0 or more, got " + bytes);
            }
        }

        @Override
        public String header() {
            return "$" + bytes;
        }
    }

    /// A snapshot that ends with an EOF mark, announced as `$EOF:<mark>`.
    record UntilMark(String mark) implements SnapshotFraming {
        public UntilMark {
            if (mark.length() != MARK_BYTES) {
                throw new IllegalArgumentException(
                        "end mark: expected " + MARK_BYTES + " bytes, got " + mark.length() + ": '" + mark + "'");
            }
        }

        @Override
        public String header() {
            return "$EOF:" + mark;
        }
    }

    /// Parses a header line. Returns empty if it is invalid.
    static Optional<SnapshotFraming> parse(String line) {
        if (line.startsWith("$EOF:")) {
            String mark = line.substring("$EOF:".length());
            return mark.length() == MARK_BYTES ? Optional.of(new UntilMark(mark)) : Optional.empty();
        }
        if (!line.startsWith("$") || line.length() < 2) {
            return Optional.empty();
        }
        try {
            long bytes = Long.parseLong(line.substring(1));
            return bytes >= 0 ? Optional.of(new OfLength(bytes)) : Optional.empty();
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }
}
