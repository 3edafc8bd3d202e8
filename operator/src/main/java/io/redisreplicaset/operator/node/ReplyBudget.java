package io.redisreplicaset.operator.node;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.channels.ClosedChannelException;
import java.util.HashMap;
import java.util.Map;

/// The memory that the replies from all data nodes and sources of one namespace may take together. Their owner chooses
/// which program answers, so a limit per reply does not protect the operator's heap.
///
/// A connection is charged for its largest reply until it closes, because its caller keeps what it has parsed. The
/// first [#FREE_BYTES] are not charged, so a usual status still arrives while the budget is used up. Thread-safe.
public final class ReplyBudget {
    /// For a program that serves a single set, such as a backup Job.
    public static final ReplyBudget UNLIMITED = new ReplyBudget("", Long.MAX_VALUE);

    static final int FREE_BYTES = 16 * 1024;

    /// Parsing can multiply a reply's size by five.
    private static final long NAMESPACE_BYTES = Runtime.getRuntime().maxMemory() / 16;

    /// The charged bytes of each namespace that has any. Guarded by its own lock.
    private static final Map<String, Long> CHARGED = new HashMap<>();

    private final String namespace;
    private final long maxBytes;

    ReplyBudget(String namespace, long maxBytes) {
        this.namespace = namespace;
        this.maxBytes = maxBytes;
    }

    /// Returns a budget that is shared with every other one for this namespace.
    public static ReplyBudget ofNamespace(String namespace) {
        return new ReplyBudget(namespace, NAMESPACE_BYTES);
    }

    Account open() {
        return new Account();
    }

    /// The share of one connection.
    final class Account {
        private long coveredBytes = FREE_BYTES;
        private boolean isClosed;

        /// Makes the account cover a reply of this size.
        ///
        /// @throws IOException if the budget is used up, or the account is closed
        void cover(long replyBytes) throws IOException {
            synchronized (CHARGED) {
                if (isClosed) {
                    throw new ClosedChannelException();
                }
                long more = replyBytes - coveredBytes;
                if (more > maxBytes - CHARGED.getOrDefault(namespace, 0L)) {
                    throw new ProtocolException("the large replies in the namespace " + namespace + " exceed its "
                            + maxBytes + " bytes of the operator's heap. Check spec.image and spec.source of its sets,"
                            + " or raise the operator's memory limit");
                }
                if (more > 0) {
                    charge(more);
                }
            }
        }

        void close() {
            synchronized (CHARGED) {
                isClosed = true;
                charge(FREE_BYTES - coveredBytes);
            }
        }

        private void charge(long bytes) {
            coveredBytes += bytes;
            CHARGED.merge(namespace, bytes, Long::sum);
            CHARGED.remove(namespace, 0L);
        }
    }
}
