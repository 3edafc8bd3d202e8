package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.heap.HeapSize;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// ACL LOG: recent denials, newest first. Repeats of a denial are merged into one entry with a count.
public final class AclLog {
    private static final long MERGE_WINDOW_MILLIS = 60_000;
    private static final int MAX_COMPARED = 10;

    /// Keys and user names are truncated to this length, because they may be large and the log retains them.
    private static final int MAX_CHARACTERS = 1024;

    /// Caps the ACL log at 1/16 of the heap, however large `acllog-max-len` is. An entry takes less than 8 KiB.
    private static final long MAX_ENTRIES = HeapSize.NOMINAL_BYTES / 16 / (8 * 1024);

    /// The context of the denied command: top level, MULTI or a script.
    public enum Context {
        TOPLEVEL("toplevel"),
        TRANSACTION("multi"),
        SCRIPT("lua");

        private final String word;

        Context(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /// A denied request or a failed login.
    ///
    /// @param reason what was denied: `command`, `key`, `channel` or `auth`
    /// @param object the denied command, key or channel, with one character per byte ([RuleText])
    /// @param user the name of the user that was denied
    public record Event(String reason, Context context, String object, String user) {
        public Event {
            object = shortened(object);
            user = shortened(user);
        }

        private static String shortened(String text) {
            return text.substring(0, Math.min(text.length(), MAX_CHARACTERS));
        }
    }

    /// One ACL LOG entry: a denial and how often it occurred.
    ///
    /// @param updatedMillis the Unix time of the latest denial
    /// @param client the CLIENT LIST line of the client that was denied most recently
    public record Entry(long id, Event event, long count, long createdMillis, long updatedMillis, String client) {}

    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Map<String, Long> totals = new HashMap<>();
    private long nextId;

    /// Logs a denial, merging a repeat into the earlier entry.
    ///
    /// @param maxEntries the maximum log length; the oldest entries are dropped
    public void add(Event event, long nowMillis, String client, long maxEntries) {
        totals.merge(event.reason(), 1L, Long::sum);
        Entry earlier = removeDuplicate(event, nowMillis);
        entries.addFirst(
                earlier == null
                        ? new Entry(nextId++, event, 1, nowMillis, nowMillis, client)
                        : new Entry(
                                earlier.id(), event, earlier.count() + 1, earlier.createdMillis(), nowMillis, client));
        while (entries.size() > Math.min(maxEntries, MAX_ENTRIES)) {
            entries.removeLast();
        }
    }

    /// Removes and returns a recent entry for the same event; null if there is none.
    private @Nullable Entry removeDuplicate(Event event, long nowMillis) {
        Iterator<Entry> newestFirst = entries.iterator();
        for (int i = 0; i < MAX_COMPARED && newestFirst.hasNext(); i++) {
            Entry entry = newestFirst.next();
            if (entry.event().equals(event) && Math.abs(nowMillis - entry.updatedMillis()) <= MERGE_WINDOW_MILLIS) {
                newestFirst.remove();
                return entry;
            }
        }
        return null;
    }

    /// The number of denials with this [Event#reason] since startup. As in Redis, nothing resets it.
    public long total(String reason) {
        return totals.getOrDefault(reason, 0L);
    }

    public List<Entry> newest(long count) {
        return entries.stream().limit(count).toList();
    }

    public void clear() {
        entries.clear();
    }
}
