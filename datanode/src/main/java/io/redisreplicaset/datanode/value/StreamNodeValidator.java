package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.structure.ListpackReader;
import io.redisreplicaset.datanode.structure.ListpackValidator;

/// Validates that an untrusted listpack is a well-formed [StreamNode], so that it can be read without further checks.
final class StreamNodeValidator {
    private final ListpackReader reader;
    private final StreamId base;
    private int at;
    private boolean isValid = true;

    private boolean hasEntry;

    /// The id of the last entry so far that is not deleted.
    private StreamId last;

    private StreamNodeValidator(ListpackReader reader, StreamId base) {
        this.reader = reader;
        this.base = base;
        this.last = base;
        this.at = reader.first();
    }

    static boolean isValid(StreamId base, byte[] listpack) {
        return ListpackValidator.isValid(listpack)
                && new StreamNodeValidator(ListpackValidator.read(listpack), base).check();
    }

    private boolean check() {
        long living = number();
        long deleted = number();
        long fields = number();
        skip(fields);
        isValid &= number() == 0;
        while (isValid && at != 0) {
            if (skipEntry(fields)) {
                deleted--;
            } else {
                living--;
            }
        }
        return isValid && living == 0 && deleted == 0;
    }

    /// Validates the next stream entry and moves past it.
    ///
    /// @return whether the entry is flagged as deleted
    private boolean skipEntry(long fieldsOfFirst) {
        long flags = number();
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
    private long number() {
        isValid = isValid && at != 0 && reader.isNumber(at);
        if (!isValid) {
            return 0;
        }
        long number = reader.number(at);
        at = reader.next(at);
        return number;
    }

    private void skip(long elements) {
        isValid &= elements > 0;
        for (long i = 0; i < elements && isValid; i++) {
            isValid = at != 0;
            at = isValid ? reader.next(at) : 0;
        }
    }
}
