package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.ListValue;
import io.redisreplicaset.datanode.value.SetValue;
import io.redisreplicaset.datanode.value.SortedSetValue;
import io.redisreplicaset.datanode.value.ValueParts;

/// Builds a collection during loading. The collection is stored under its key only once it is complete.
public abstract class CollectionBuilder implements RdbVisitor.Elements {
    private static final byte[] NOTHING = {};

    private long elements;

    private CollectionBuilder() {}

    public static CollectionBuilder of(RdbVisitor.Kind kind, ValueParts parts) {
        return switch (kind) {
            case LIST -> new OfList(ListValue.create(parts));
            case SET -> new OfSet(SetValue.create(parts));
            case SORTED_SET -> new OfSortedSet(SortedSetValue.create(parts));
            case HASH -> new OfHash(HashValue.create(parts));
        };
    }

    public abstract CollectionValue value();

    /// Whether the input contained a duplicate element.
    public final boolean hasDuplicates() {
        return value().size() != elements;
    }

    /// Drops the heap copy of the last complete element, to make space for the next one.
    public void forgetLastElement() {}

    final void count() {
        elements++;
    }

    @Override
    public abstract void next(RdbString element);

    @Override
    public void score(double score) {
        throw new IllegalStateException("only a sorted set has scores");
    }

    @Override
    public void end() {}

    private static final class OfList extends CollectionBuilder {
        private final ListValue list;

        OfList(ListValue list) {
            this.list = list;
        }

        @Override
        public CollectionValue value() {
            return list;
        }

        @Override
        public void next(RdbString element) {
            list.reserveElementBytes(element.length());
            list.addLast(element.array(), element.offset(), element.length());
            count();
        }
    }

    private static final class OfSet extends CollectionBuilder {
        private final SetValue set;

        OfSet(SetValue set) {
            this.set = set;
        }

        @Override
        public CollectionValue value() {
            return set;
        }

        @Override
        public void next(RdbString member) {
            set.reserveElementBytes(member.length());
            set.add(member.array(), member.offset(), member.length());
            count();
        }
    }

    private static final class OfSortedSet extends CollectionBuilder {
        private final SortedSetValue sortedSet;
        private byte[] member = NOTHING;

        OfSortedSet(SortedSetValue sortedSet) {
            this.sortedSet = sortedSet;
        }

        @Override
        public CollectionValue value() {
            return sortedSet;
        }

        @Override
        public void next(RdbString nextMember) {
            member = nextMember.copy();
        }

        @Override
        public void score(double score) {
            sortedSet.reserveElementBytes(member.length);
            sortedSet.put(member, score);
            member = NOTHING; // it may be large
            count();
        }
    }

    private static final class OfHash extends CollectionBuilder {
        private final HashValue hash;
        private byte[] field = NOTHING;
        private boolean hasField;
        private long pairBytes;

        OfHash(HashValue hash) {
            this.hash = hash;
        }

        @Override
        public CollectionValue value() {
            return hash;
        }

        @Override
        public void next(RdbString string) {
            if (hasField) {
                pairBytes = (long) field.length + string.length();
                hash.reserveElementBytes(pairBytes);
                hash.put(field, 0, field.length, string.array(), string.offset(), string.length());
                count();
            } else {
                field = string.copy();
            }
            hasField = !hasField;
        }

        @Override
        public void forgetLastElement() {
            if (!hasField) {
                field = NOTHING;
            }
        }

        @Override
        public void time(long unixMillis) {
            hash.reserveElementBytes(HashValue.bytesCopiedForTtl(pairBytes));
            hash.expire(field, 0, field.length, unixMillis);
        }
    }
}
