package io.redisreplicaset.datanode.acl;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/// ACL LOG: recent denials, newest first. Repeats of a denial are merged into one entry with a count.
public final class AclLog {
    private static final long MERGE_WINDOW_MILLIS = 60_000;
    private static final int MAX_COMPARED = 10;

    /// Keys and user names are truncated to this length, because they may be large and the log retains them.
    private static final int MAX_CHARACTERS = 1024;

    /// Caps the ACL log at 1/16 of the heap, however large `acllog-max-len` is. An entry takes less than 8 KiB.
    private static final long MAX_ENTRIES = Runtime.getRuntime().maxMemory() / 16 / (8 * 1024);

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

    /// @param client the CLIENT LIST line of the client that was denied most recently
    public record Entry(Event event, long count, long unixMillis, String client) {}

    private final Deque<Entry> entries = new ArrayDeque<>();

    /// @param maxEntries the maximum log length; the oldest entries are dropped
    public void add(Event event, long nowMillis, String client, long maxEntries) {
        long count = 1 + removeDuplicate(event, nowMillis);
        entries.addFirst(new Entry(event, count, nowMillis, client));
        while (entries.size() > Math.min(maxEntries, MAX_ENTRIES)) {
            entries.removeLast();
        }
    }

    /// Removes a recent entry for the same event and returns its count, or 0 if there is none.
    private long removeDuplicate(Event event, long nowMillis) {
        Iterator<Entry> newestFirst = entries.iterator();
        for (int i = 0; i < MAX_COMPARED && newestFirst.hasNext(); i++) {
            Entry entry = newestFirst.next();
            if (entry.event().equals(event) && Math.abs(nowMillis - entry.unixMillis()) <= MERGE_WINDOW_MILLIS) {
                newestFirst.remove();
                return entry.count();
            }
        }
        return 0;
    }

    public List<Entry> newest(long count) {
        return entries.stream().limit(count).toList();
    }

    public void clear() {
        entries.clear();
    }
}
