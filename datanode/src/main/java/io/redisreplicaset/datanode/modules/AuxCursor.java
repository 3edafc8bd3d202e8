package io.redisreplicaset.datanode.modules;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Follows a format through the fields of one aux record, which arrive one at a time and are not kept. A format states
/// which field it expects next, and how to continue once that has arrived.
public final class AuxCursor {
    private final Runnable onMismatch;
    private @Nullable Consumer<AuxField> next;
    private boolean hasFields;
    private boolean hasFailed;

    /// @param onMismatch runs once if the record does not have the format. Its remaining fields are then ignored
    AuxCursor(Runnable onMismatch) {
        this.onMismatch = onMismatch;
    }

    public void accept(AuxField field) {
        hasFields = true;
        Consumer<AuxField> step = next;
        next = null;
        if (step == null) {
            fail();
        } else {
            step.accept(field);
        }
    }

    /// Called after the last field. A record without fields holds no state in any format.
    public void end() {
        if (next != null && hasFields) {
            fail();
        }
    }

    void fail() {
        next = null;
        if (!hasFailed) {
            hasFailed = true;
            onMismatch.run();
        }
    }

    void any(Consumer<AuxField> then) {
        next = then;
    }

    void integer(LongConsumer then) {
        any(field -> {
            if (field instanceof AuxField.Int(long value)) {
                then.accept(value);
            } else {
                fail();
            }
        });
    }

    void real(Runnable then) {
        any(field -> {
            if (field instanceof AuxField.Real) {
                then.run();
            } else {
                fail();
            }
        });
    }

    void text(Consumer<ByteBuffer> then) {
        any(field -> {
            if (field instanceof AuxField.Text(ByteBuffer start)) {
                then.accept(start);
            } else {
                fail();
            }
        });
    }

    void skipText(Runnable then) {
        text(_ -> then.run());
    }

    /// Skips any numbers. `then` must expect the string that follows them.
    void skipNumbers(Runnable then) {
        any(field -> {
            if (field instanceof AuxField.Text) {
                then.run();
                accept(field);
            } else {
                skipNumbers(then);
            }
        });
    }

    /// Expects `count` items.
    ///
    /// @param item expects at least one field, and runs its argument after the last
    void repeat(long count, Consumer<Runnable> item, Runnable then) {
        if (count == 0) {
            then.run();
        } else {
            item.accept(() -> repeat(count - 1, item, then));
        }
    }

    /// Expects a count, and then that many items.
    void list(Consumer<Runnable> item, Runnable then) {
        integer(count -> repeat(count, item, then));
    }
}
