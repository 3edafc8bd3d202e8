package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamNode;

/// Validates that an untrusted listpack is a well-formed [StreamNode], so that it can be read without further checks.
public final class StreamNodeValidator {
    private final ListpackDecoder listpack;
    private final RdbString element = new RdbString();
    private final StreamId base;
    private boolean isValid = true;

    private boolean hasEntry;

    /// The id of the last entry so far that is not deleted.
    private StreamId last;

    private StreamNodeValidator(ListpackDecoder listpack, StreamId base) {
        this.listpack = listpack;
        this.base = base;
        this.last = base;
    }

    public static boolean isValid(StreamId base, byte[] listpack) {
        RdbString bytes = new RdbString();
        bytes.of(listpack, 0, listpack.length);
        try {
            return new StreamNodeValidator(new ListpackDecoder(new CheckedByteReader(bytes, 0)), base).check();
        } catch (RdbFormatException _) {
            return false;
        }
    }

    private boolean check() throws RdbFormatException {
        long living = number();
        long deleted = number();
        long fields = number();
        skip(fields);
        isValid &= number() == 0;
        while (isValid && listpack.next(element)) {
            if (skipEntry(fields)) {
                deleted--;
            } else {
                living--;
            }
        }
        return isValid && living == 0 && deleted == 0;
    }

    /// Validates the stream entry that begins with the current element, and moves past it.
    ///
    /// @return whether the entry is flagged as deleted
    private boolean skipEntry(long fieldsOfFirst) throws RdbFormatException {
        isValid &= element.isNumber();
        long flags = element.number();
        StreamId id = new StreamId(base.millis() + number(), base.sequence() + number());
        boolean isDeleted = (flags & StreamNode.DELETED) != 0;
        // Each id must be greater than that of the last live entry. Deleted entries are checked too, because trimming
        // reads their ids. But a deleted entry may be followed by a lower id, because XSETID can lower the stream's
        // last id.
        isValid &= !hasEntry || id.isAfter(last);
        if (!isDeleted) {
            isValid &= !id.isBefore(base);
            hasEntry = true;
            last = id;
        }
        boolean hasFirstFields = (flags & StreamNode.HAS_FIRST_FIELDS) != 0;
        long fields = hasFirstFields ? fieldsOfFirst : number();
        skip(fields);
        if (!hasFirstFields) {
            skip(fields);
        }
        isValid &= number() == StreamNode.HEAD + (hasFirstFields ? fields : 2 * fields + 1);
        return isDeleted;
    }

    /// Reads the next listpack element as an integer. If it is missing or a string, marks the stream node invalid
    /// and returns 0.
    private long number() throws RdbFormatException {
        isValid = isValid && listpack.next(element) && element.isNumber();
        return isValid ? element.number() : 0;
    }

    private void skip(long elements) throws RdbFormatException {
        isValid &= elements > 0;
        for (long i = 0; i < elements && isValid; i++) {
            isValid = listpack.next(element);
        }
    }
}
