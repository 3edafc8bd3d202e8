package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ScanOptions;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// SCAN, KEYS and RANDOMKEY: commands that iterate over or sample the keyspace.
final class ScanCommands {
    /// One SCAN call stops once its keys take this many bytes, whatever its COUNT. It may overshoot, because the
    /// limit is checked only after each advance of the cursor.
    private static final int MAX_GATHERED_BYTES = 4 * 1024 * 1024;

    /// The estimated heap overhead of each key that SCAN collects, in addition to the bytes of its name.
    private static final int KEY_BYTES = 32;

    /// The number of attempts before RANDOMKEY gives up on finding an unexpired key.
    private static final int MAX_ATTEMPTS = 100;

    private ScanCommands() {}

    static void scan(Invocation in) {
        ScanOptions options = ScanOptions.parse(in, 1, true);
        long cursor = options.cursor().position();
        in.reply().array(2);
        int mark = in.reply().length();
        ScanBatch batch = new ScanBatch(in, options);
        long stepsLeft = options.count() * ScanOptions.STEPS_FOR_EACH;
        do {
            cursor = in.database().scan(cursor, batch::add);
        } while (cursor != 0 && --stepsLeft > 0 && batch.count < options.count() && batch.bytes < MAX_GATHERED_BYTES);
        in.reply().insertArrayHeader(mark, batch.replied);
        in.reply().bulkAt(mark, Ascii.bytes(options.cursor().textAt(cursor)));
        // On a master, this lookup deletes the expired keys.
        batch.expired.forEach(in::lookupByName);
    }

    /// Processes the keys that one SCAN call visits. Matching keys are written straight into the reply buffer,
    /// which enforces a size limit.
    private static final class ScanBatch {
        final Invocation in;
        final ScanOptions options;
        final List<byte[]> expired = new ArrayList<>();
        int replied;
        long count;
        long bytes;

        ScanBatch(Invocation in, ScanOptions options) {
            this.in = in;
            this.options = options;
        }

        void add(StoredKey key) {
            count++;
            if (in.database().isHidden(key)) {
                return;
            }
            if (key.isExpired(in.nowMillis()) && !in.seesExpired()) {
                bytes += KEY_BYTES + key.length();
                if (bytes < MAX_GATHERED_BYTES) {
                    expired.add(key.bytes());
                }
            } else if (options.type() == null || key.typeName().equalsIgnoreCase(options.type())) {
                byte[] name = key.bytes();
                if (options.matches(in, name)) {
                    in.reply().bulk(name);
                    replied++;
                    bytes += KEY_BYTES + name.length;
                }
            }
        }
    }

    /// Writes matching keys directly to the reply, and inserts the array header once the count is known.
    static void keys(Invocation in) {
        byte[] pattern = in.bytes(1);
        int mark = in.reply().length();
        int[] count = {0};
        long cursor = 0;
        do {
            cursor = in.database().scan(cursor, key -> {
                if (isVisible(in, key)) {
                    byte[] bytes = key.bytes();
                    if (GlobPattern.matches(pattern, bytes, in::spend)) {
                        in.reply().bulk(bytes);
                        count[0]++;
                    }
                }
            });
        } while (cursor != 0);
        in.reply().insertArrayHeader(mark, count[0]);
    }

    static void randomKey(Invocation in) {
        for (int draw = 0; draw < MAX_ATTEMPTS; draw++) {
            StoredKey drawn = in.database().random(ThreadLocalRandom.current());
            if (drawn == null) {
                break;
            }
            // If the chosen key has expired, try another. On a master the lookup also deletes the expired key, so it
            // cannot be chosen again.
            byte[] key = drawn.bytes();
            if (!in.database().isHidden(drawn) && in.lookupByName(key) != null) {
                in.reply().bulk(key);
                return;
            }
        }
        long visible = in.database().visibleSize();
        if (visible > 0 && visible < in.database().size()) {
            VisibleKeySearch.reply(in);
        } else {
            in.reply().nil();
        }
    }

    private static boolean isVisible(Invocation in, StoredKey key) {
        return !in.database().isHidden(key) && (!key.isExpired(in.nowMillis()) || in.seesExpired());
    }
}
