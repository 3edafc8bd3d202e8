package io.redisreplicaset.datanode.type.json.store;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An append-only sequence of actions at locations, in about ten bytes of heap each. As objects, the plan of a write
/// with a million matches would not fit a small pod.
///
/// An entry is encoded as its difference from the one before it:
///
/// ```
/// depth | shared steps, and whether the action is new | each further step | length of the detail | detail
/// ```
///
/// @param <T> the part that neighbouring entries mostly have in common. A run of equal ones is kept once
public final class LocationLog<T> {
    @FunctionalInterface
    public interface Visitor<T> {
        void visit(T action, JsonLocation location, byte[] detail);
    }

    public static final byte[] NO_DETAIL = {};

    private static final int PAGE_BYTES = 1024;

    /// The heap of an action, with a small operand.
    private static final int ACTION_BYTES = 96;

    /// A longer name is kept by reference instead of being copied.
    private static final int MAX_COPIED_NAME_BYTES = 64;

    /// The forms of a step, in the low bits of its number. The other bits hold an index or the length of a name.
    private static final int INDEX = 0;

    private static final int REPEATED_NAME = 1;
    private static final int COPIED_NAME = 2;
    private static final int LONG_NAME = 3;
    private static final int FORM_BITS = 2;

    private static final int DIGIT_BITS = 7;
    private static final int MORE_DIGITS = 1 << DIGIT_BITS;
    private static final JsonLocation[] NO_STEPS = {};

    private final List<T> actions = new ArrayList<>(1);
    private final List<byte[]> longNames = new ArrayList<>();
    private final List<byte[]> pages = new ArrayList<>();
    private long length;
    private int size;
    private JsonLocation[] lastSteps = NO_STEPS;

    /// The first entry is not encoded, because most commands have no other.
    private JsonLocation firstLocation = JsonLocation.ROOT;

    private byte[] firstDetail = NO_DETAIL;

    public int size() {
        return size;
    }

    /// The heap of the entries, without long names and what actions refer to.
    public long heapBytes() {
        return length + length / 32 + (long) actions.size() * ACTION_BYTES + (long) longNames.size() * Long.BYTES;
    }

    /// @param detail a few bytes that belong to this entry alone
    public void add(T action, JsonLocation location, byte[] detail) {
        boolean isNewAction = size == 0 || !action.equals(actions.getLast());
        if (isNewAction) {
            actions.add(action);
        }
        if (size++ == 0) {
            firstLocation = location;
            firstDetail = detail;
            return;
        }
        JsonLocation[] steps = location.steps();
        int shared = JsonLocation.sharedSteps(steps, lastSteps);
        writeNumber(steps.length);
        writeNumber(2L * shared + (isNewAction ? 1 : 0));
        for (int i = shared; i < steps.length; i++) {
            writeStep(steps[i], i < lastSteps.length ? lastSteps[i].name() : null);
        }
        writeNumber(detail.length);
        writeBytes(detail);
        lastSteps = steps;
    }

    private void writeStep(JsonLocation step, byte @Nullable [] lastName) {
        byte[] name = step.name();
        if (name == null) {
            writeNumber(((long) step.index() << FORM_BITS) | INDEX);
        } else if (Arrays.equals(name, lastName)) {
            writeNumber(REPEATED_NAME);
        } else if (name.length <= MAX_COPIED_NAME_BYTES) {
            writeNumber(((long) name.length << FORM_BITS) | COPIED_NAME);
            writeBytes(name);
        } else {
            writeNumber(LONG_NAME);
            longNames.add(name);
        }
    }

    private void writeNumber(long number) {
        long rest = number;
        for (; rest >= MORE_DIGITS; rest >>>= DIGIT_BITS) {
            writeByte((byte) (rest | MORE_DIGITS));
        }
        writeByte((byte) rest);
    }

    private void writeBytes(byte[] bytes) {
        for (byte each : bytes) {
            writeByte(each);
        }
    }

    private void writeByte(byte value) {
        if (length % PAGE_BYTES == 0) {
            pages.add(new byte[PAGE_BYTES]);
        }
        pages.getLast()[(int) (length++ % PAGE_BYTES)] = value;
    }

    /// Visits the entries in the order in which they were added.
    public void forEach(Visitor<T> visitor) {
        if (size > 0) {
            visitor.visit(actions.getFirst(), firstLocation, firstDetail);
        }
        if (size > 1) {
            new Reader().visitAll(visitor);
        }
    }

    private final class Reader {
        private final Iterator<byte[]> names = longNames.iterator();
        private long position;

        void visitAll(Visitor<T> visitor) {
            JsonLocation[] steps = NO_STEPS;
            int action = 0;
            while (position < length) {
                int depth = (int) readNumber();
                int head = (int) readNumber();
                action += head % 2;
                steps = steps.length == depth ? steps : Arrays.copyOf(steps, depth);
                for (int i = head / 2; i < depth; i++) {
                    steps[i] = readStep(i == 0 ? JsonLocation.ROOT : steps[i - 1], steps[i]);
                }
                JsonLocation location = depth == 0 ? JsonLocation.ROOT : steps[depth - 1];
                visitor.visit(actions.get(action), location, readBytes((int) readNumber()));
            }
        }

        private JsonLocation readStep(JsonLocation parent, @Nullable JsonLocation last) {
            long number = readNumber();
            int value = (int) (number >>> FORM_BITS);
            return switch ((int) number & ((1 << FORM_BITS) - 1)) {
                case INDEX -> parent.element(value);
                case REPEATED_NAME ->
                    parent.member(requireNonNull(requireNonNull(last).name()));
                case COPIED_NAME -> parent.member(readBytes(value));
                default -> parent.member(names.next());
            };
        }

        private long readNumber() {
            long number = 0;
            for (int shift = 0; ; shift += DIGIT_BITS) {
                byte digit = readByte();
                number |= (long) (digit & (MORE_DIGITS - 1)) << shift;
                if (digit >= 0) {
                    return number;
                }
            }
        }

        private byte[] readBytes(int count) {
            byte[] bytes = new byte[count];
            for (int i = 0; i < count; i++) {
                bytes[i] = readByte();
            }
            return bytes;
        }

        private byte readByte() {
            return pages.get((int) (position / PAGE_BYTES))[(int) (position++ % PAGE_BYTES)];
        }
    }
}
