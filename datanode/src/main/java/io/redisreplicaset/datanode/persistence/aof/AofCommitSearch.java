package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.text.Ascii;

/// Searches AOF bytes, which may arrive in chunks, for a complete `#RRS-AT` checksum line ([AofCommitRecord]).
final class AofCommitSearch {
    /// The text to search for, `#RRS-AT:`. It contains only one `#`, so the search never has to backtrack after a
    /// partial match.
    private static final byte[] WORD = Ascii.bytes(AofCommitRecord.AT);

    private int matched;
    private boolean hasSeenCarriageReturn;
    private boolean isFound;

    void feed(byte[] bytes, int from, int to) {
        for (int at = from; at < to && !isFound; at++) {
            if (matched == WORD.length) {
                isFound = hasSeenCarriageReturn;
                hasSeenCarriageReturn = bytes[at] == '\r';
            } else if (bytes[at] == WORD[matched]) {
                matched++;
            } else {
                matched = bytes[at] == WORD[0] ? 1 : 0;
            }
        }
    }

    boolean isFound() {
        return isFound;
    }
}
