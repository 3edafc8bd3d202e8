package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// HSCAN, SSCAN and ZSCAN: some elements of a value, and where to go on.
public final class ElementScan {
    /// One step through a value.
    @FunctionalInterface
    public interface Steps<V> {
        /// @param found hears of each element, and of what is shown after it
        /// @return the cursor of the next step, 0 at the end
        long step(V value, long cursor, Found found);
    }

    /// Hears of elements.
    @FunctionalInterface
    public interface Found {
        void element(byte[] element, byte[]... shownAfter);
    }

    private static final int CURSOR_AT = 2;

    /// Behind so many bytes of reply no further step is taken, whatever COUNT says: the cursor leads to the rest.
    private static final int ENOUGH_BYTES = 4 * 1024 * 1024;

    private ElementScan() {}

    /// Of several mistakes the client hears the same one as from Redis: the cursor, the key's type, an option.
    ///
    /// @param lookup finds the value; null where the key is not there
    public static <V> void reply(Invocation in, Supplier<@Nullable V> lookup, Steps<V> steps) {
        long _ = ScanOptions.cursor(in.text(CURSOR_AT));
        V value = lookup.get();
        if (value == null) {
            replyEmpty(in);
        } else {
            reply(in, ScanOptions.parse(in, CURSOR_AT, false), value, steps);
        }
    }

    /// The elements go into the reply as they are met: the heap is far smaller than a value may be.
    private static <V> void reply(Invocation in, ScanOptions options, V value, Steps<V> steps) {
        RespWriter reply = in.reply();
        reply.array(2);
        int mark = reply.length();
        long[] met = {0};
        int[] shown = {0};
        long cursor = options.cursor();
        long stepsLeft = options.count() * ScanOptions.STEPS_FOR_EACH;
        do {
            cursor = steps.step(value, cursor, (element, shownAfter) -> {
                met[0]++;
                if (options.matches(element)) {
                    reply.bulk(element);
                    for (byte[] more : shownAfter) {
                        reply.bulk(more);
                    }
                    shown[0] += 1 + shownAfter.length;
                }
            });
        } while (cursor != 0 && --stepsLeft > 0 && met[0] < options.count() && reply.length() - mark < ENOUGH_BYTES);
        reply.arrayBehind(mark, shown[0]);
        reply.bulkBehind(mark, Ascii.bytes(Long.toUnsignedString(cursor)));
    }

    /// Nothing is there to be walked over.
    private static void replyEmpty(Invocation in) {
        in.reply().array(2);
        in.reply().bulk("0");
        in.reply().array(0);
    }
}
