package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.modules.ModuleState;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;

/// Receives the content of an RDB snapshot in file order. A visitor may throw to reject data that it cannot load.
public interface RdbVisitor {
    /// No expiry time.
    long NEVER = -1;

    /// Receives an aux field, such as `repl-offset`. Implementations must ignore unknown names.
    default void aux(String name, String value) {}

    /// Receives an aux field with its raw value. The value is borrowed: see [RdbString].
    default void auxBytes(String name, RdbString value) {
        aux(name, value.text());
    }

    /// Receives a function library's source code. Libraries precede the first database.
    default void library(byte[] source) throws RdbFormatException {}

    /// Selects the database of the following keys. A database may be selected more than once.
    default void database(int index) throws RdbFormatException {}

    /// Receives the current database's key count and the number of keys with a TTL. Only a hint, which may be wrong.
    default void sizes(long keys, long expiring) {}

    /// Receives the LRU idle time of the next key.
    default void idle(long seconds) {}

    /// Receives the LFU counter of the next key, at most 255.
    default void frequency(int count) {}

    /// Called before a long element is assembled on the heap. It may throw to refuse that.
    default void reserveHeap(long bytes) {}

    /// Reports a module's state that this server cannot keep. No key or element is lost with it.
    default void leftBehind(ModuleState state) {}

    /// Reports a key of an unsupported type, or an extended value that is invalid. The parser skips the key if this
    /// method returns.
    default void unsupported(RdbFormatException refusal) throws RdbFormatException {
        throw refusal;
    }

    /// Receives a key and its string value. Both are borrowed: see [RdbString].
    ///
    /// @param expireAtMillis Unix time, or [#NEVER]
    void string(int database, RdbString key, RdbString value, long expireAtMillis) throws RdbFormatException;

    /// Starts a key whose string value exceeds 32 KiB and arrives in chunks.
    ///
    /// @return the receiver of the chunks
    Parts longString(int database, RdbString key, int length, long expireAtMillis) throws RdbFormatException;

    /// The type of a collection.
    enum Kind {
        LIST,
        SET,
        SORTED_SET,
        HASH
    }

    /// Starts a key whose value is a collection.
    ///
    /// @return the receiver of the elements
    Elements elements(int database, RdbString key, Kind kind, long expireAtMillis) throws RdbFormatException;

    /// Receives the elements of one collection in order. Each string is borrowed: see [RdbString].
    interface Elements {
        /// Discards the elements.
        Elements DISCARD = new Elements() {
            @Override
            public void next(RdbString element) {}

            @Override
            public void score(double score) {}

            @Override
            public void end() {}
        };

        /// Receives an element. For a hash, fields and values alternate.
        void next(RdbString element) throws RdbFormatException;

        /// Receives the score of the preceding member.
        void score(double score) throws RdbFormatException;

        /// Receives the expiry time of the preceding hash field.
        ///
        /// @param unixMillis greater than 0
        default void time(long unixMillis) {}

        /// Called after the last element.
        void end() throws RdbFormatException;
    }

    /// Starts a key whose value is a stream.
    ///
    /// @return the receiver of the stream's content
    Stream stream(int database, RdbString key, long expireAtMillis) throws RdbFormatException;

    /// Receives part of the `XADD … IDMP` state of the stream that was completed last.
    default void idempotency(IdempotencyRecord record) {}

    /// Receives the content of one stream, in the order of these methods. The data of a group or consumer follows the
    /// call that introduces it.
    interface Stream {
        /// Discards the stream.
        Stream DISCARD = new Stream() {
            @Override
            public void node(StreamId base, byte[] listpack) {}

            @Override
            public void metadata(long length, StreamId last, StreamId highestDeleted, long added) {}

            @Override
            public void group(byte[] name, StreamId last, boolean isCounted, long read) {}

            @Override
            public void pending(StreamId id, long deliveredMillis, long deliveries) {}

            @Override
            public void consumer(byte[] name, long seenMillis, long activeMillis) {}

            @Override
            public void owns(StreamId id) {}

            @Override
            public void end() {}
        };

        /// Receives a validated stream node, whose entry ids are relative to `base`.
        void node(StreamId base, byte[] listpack) throws RdbFormatException;

        /// Receives the stream's metadata.
        ///
        /// @param length the declared number of entries
        /// @param added the number of entries ever added, or -1 if unknown
        void metadata(long length, StreamId last, StreamId highestDeleted, long added) throws RdbFormatException;

        /// Receives one of the stream's consumer groups.
        ///
        /// @param isCounted whether the group's entries-read counter is known
        void group(byte[] name, StreamId last, boolean isCounted, long read) throws RdbFormatException;

        /// Receives an entry of the current group's pending entries list (PEL).
        void pending(StreamId id, long deliveredMillis, long deliveries) throws RdbFormatException;

        void consumer(byte[] name, long seenMillis, long activeMillis) throws RdbFormatException;

        /// Marks one of the group's pending entries as released by XNACK. Such an entry has no consumer.
        default void released(StreamId id) throws RdbFormatException {}

        /// Assigns one of the group's pending entries to the current consumer.
        void owns(StreamId id) throws RdbFormatException;

        /// Called when the stream is complete.
        void end() throws RdbFormatException;
    }

    /// Starts a key whose value is of an extended type. By default it is only validated.
    ///
    /// @param version the version of the type's RDB format
    /// @throws InvalidValueException if that version is not supported
    default Fields extended(int database, RdbString key, ExtendedType type, int version, long expireAtMillis) {
        return new Fields(type.validator(version), () -> {});
    }

    /// Receives the fields of one extended value.
    ///
    /// @param onEnd called after `sink` has accepted all fields
    record Fields(FieldSink sink, Completion onEnd) {
        /// Discards the value.
        public static final Fields DISCARD = new Fields(FieldSink.DISCARD, () -> {});
    }

    /// Called when a value is complete.
    @FunctionalInterface
    interface Completion {
        void run() throws RdbFormatException;
    }

    /// Receives the chunks of one long string in order.
    interface Parts {
        /// Discards the string.
        Parts DISCARD = new Parts() {
            @Override
            public void next(RdbString part) {}

            @Override
            public void end() {}
        };

        void next(RdbString part) throws RdbFormatException;

        /// Called after the last chunk.
        void end() throws RdbFormatException;
    }

    /// A visitor that stores no keys.
    interface SkippingKeys extends RdbVisitor {
        /// Called for each key that is not [unsupported][#unsupported].
        default void onKey() {}

        @Override
        default void string(int database, RdbString key, RdbString value, long expireAtMillis) {
            onKey();
        }

        @Override
        default Parts longString(int database, RdbString key, int length, long expireAtMillis) {
            onKey();
            return Parts.DISCARD;
        }

        @Override
        default Elements elements(int database, RdbString key, Kind kind, long expireAtMillis) {
            onKey();
            return Elements.DISCARD;
        }

        @Override
        default Stream stream(int database, RdbString key, long expireAtMillis) {
            onKey();
            return Stream.DISCARD;
        }

        @Override
        default Fields extended(int database, RdbString key, ExtendedType type, int version, long expireAtMillis) {
            return new Fields(type.validator(version), this::onKey);
        }
    }
}
