package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.function.Predicate;

/// Publishes keyspace notifications, as configured by `notify-keyspace-events`.
///
/// @see <a href="https://redis.io/docs/latest/develop/use/keyspace-notifications/">Keyspace notifications</a>
public final class KeyspaceEvents {
    /// The event classes that the alias `A` enables.
    private static final String ALL = "g$lshzxetd";

    /// The letters of `notify-keyspace-events` that each select one class of events, such as `l` for lists.
    private static final String LETTERS = ALL + "mn";

    public static final int GENERIC = bit('g');
    public static final int STRING = bit('$');
    public static final int LIST = bit('l');
    public static final int SET = bit('s');
    public static final int HASH = bit('h');
    public static final int SORTED_SET = bit('z');
    public static final int STREAM = bit('t');
    public static final int MODULE = bit('d');
    public static final int EXPIRED = bit('x');
    public static final int EVICTED = bit('e');
    public static final int KEY_MISS = bit('m');
    public static final int NEW_KEY = bit('n');
    private static final int KEYSPACE = 1 << 20;
    private static final int KEYEVENT = 1 << 21;

    private final PubSub pubSub;
    private final Predicate<byte[]> isHidden;
    private int wanted;

    /// @param isHidden tests for a key that clients must not see, in cluster mode
    public KeyspaceEvents(PubSub pubSub, Predicate<byte[]> isHidden) {
        this.isHidden = isHidden;
        this.pubSub = pubSub;
    }

    /// Applies a value of `notify-keyspace-events`.
    ///
    /// @param letters already validated; unknown letters are ignored
    public void configure(String letters) {
        int flags = 0;
        for (int i = 0; i < letters.length(); i++) {
            flags |= flags(letters.charAt(i));
        }
        wanted = flags;
    }

    private static int flags(char letter) {
        return switch (letter) {
            case 'A' -> (1 << ALL.length()) - 1;
            case 'K' -> KEYSPACE;
            case 'E' -> KEYEVENT;
            default -> LETTERS.indexOf(letter) < 0 ? 0 : bit(letter);
        };
    }

    /// Whether notifications of this class are enabled.
    public boolean isEnabled(int type) {
        return (wanted & type) != 0;
    }

    /// Publishes the keyspace and keyevent notifications for a key, if enabled.
    ///
    /// @param type one of the constants of this class
    public void emit(int type, String event, byte[] key, int database) {
        if ((wanted & type) == 0 || isHidden.test(key)) {
            return;
        }
        byte[] eventBytes = Ascii.bytes(event);
        if ((wanted & KEYSPACE) != 0) {
            pubSub.publish(channel("__keyspace@" + database + "__:", key), eventBytes);
        }
        if ((wanted & KEYEVENT) != 0) {
            pubSub.publish(channel("__keyevent@" + database + "__:", eventBytes), key);
        }
    }

    private static byte[] channel(String prefix, byte[] rest) {
        byte[] start = Ascii.bytes(prefix);
        byte[] whole = java.util.Arrays.copyOf(start, start.length + rest.length);
        System.arraycopy(rest, 0, whole, start.length, rest.length);
        return whole;
    }

    private static int bit(char letter) {
        return 1 << LETTERS.indexOf(letter);
    }
}
