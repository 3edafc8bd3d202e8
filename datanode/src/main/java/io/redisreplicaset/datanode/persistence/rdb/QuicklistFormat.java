package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.value.StoredBytes;
import java.util.Iterator;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// The quicklist encoding of lists, which Redis writes since 3.2.
final class QuicklistFormat {
    /// Marks a quicklist node that holds one large element instead of a listpack. RDB files have this tag since
    /// Redis 7.0.
    private static final long PLAIN = 1;

    private static final long PACKED = 2;

    /// The largest listpack that `list-max-listpack-size` allows, unless it holds a single element.
    private static final int MAX_NODE_BYTES = 64 * 1024;

    private QuicklistFormat() {}

    /// Whether a list may be written as a quicklist. A huge element must be written by itself, because with its
    /// listpack's header it could exceed the reader's limit for strings.
    static boolean canWrite(Iterable<StoredBytes> listpacks) {
        return StreamSupport.stream(listpacks.spliterator(), false).allMatch(node -> node.length() <= MAX_NODE_BYTES);
    }

    /// Writes a list's listpacks as they are in memory, which is faster than writing each element.
    ///
    /// @return the unwritten remainder, or null if the value is complete
    static @Nullable ValueContinuation write(Iterable<StoredBytes> listpacks, RdbOutput out) {
        out.length(StreamSupport.stream(listpacks.spliterator(), false).count());
        return new Rest(listpacks.iterator()).begin(out);
    }

    private static final class Rest extends CollectionContinuation {
        private final Iterator<StoredBytes> listpacks;

        Rest(Iterator<StoredBytes> listpacks) {
            this.listpacks = listpacks;
        }

        @Override
        boolean writeNext(RdbOutput out) {
            if (!listpacks.hasNext()) {
                return false;
            }
            out.length(PACKED);
            string(listpacks.next(), out);
            return true;
        }
    }

    static final class Decoder extends ValueDecoder {
        private final RdbVisitor visitor;
        private final boolean hasKinds;
        private final RdbString element = new RdbString();
        private RdbVisitor.Elements sink = RdbVisitor.Elements.DISCARD;
        private boolean isCounted;
        private boolean isKindKnown;
        private long nodes;
        private long kind;

        /// @param hasKinds true for the Redis 7.0 format, which has container types and listpacks
        Decoder(RdbVisitor visitor, boolean hasKinds) {
            this.visitor = visitor;
            this.hasKinds = hasKinds;
        }

        @Override
        public Token begin() {
            isCounted = false;
            return Token.LENGTH;
        }

        @Override
        public Token take(RdbInput in) throws RdbFormatException {
            if (!isCounted) {
                isCounted = true;
                nodes = in.number();
                CompactEncodingFormat.requireElements(nodes, in);
                sink = visitor.elements(database, key, RdbVisitor.Kind.LIST, expireAtMillis);
                return nextNode();
            }
            if (!isKindKnown) {
                isKindKnown = true;
                kind = in.number();
                if (kind != PLAIN && kind != PACKED) {
                    throw new RdbFormatException(in.offset(), "quicklist container type 1 or 2", "" + kind);
                }
                return Token.STRING;
            }
            if (in.string().length() == 0) {
                throw new RdbFormatException(in.offset(), "a quicklist node", "no bytes");
            }
            if (kind == PLAIN) {
                sink.next(in.string());
            } else {
                CheckedByteReader bytes = new CheckedByteReader(in.string(), in.offset());
                CompactEncodingReader node = hasKinds ? new ListpackDecoder(bytes) : new ZiplistDecoder(bytes);
                while (node.next(element)) {
                    sink.next(element);
                }
                element.clear();
            }
            nodes--;
            return nextNode();
        }

        private Token nextNode() throws RdbFormatException {
            if (nodes == 0) {
                sink.end();
                return Token.END;
            }
            isKindKnown = !hasKinds;
            kind = PACKED;
            return hasKinds ? Token.LENGTH : Token.STRING;
        }
    }
}
