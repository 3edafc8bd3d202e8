package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.structure.LinearHashTable;
import io.redisreplicaset.datanode.structure.Listpack;
import io.redisreplicaset.datanode.text.DecimalText;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A Redis set. A small one is an intset if all members are integers, and otherwise a listpack.
public final class SetValue extends CollectionValue {

    SetValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        super(parts, encoding, root, holder);
    }

    public static SetValue create(ValueParts parts) {
        int listpack = Intset.create(parts.memory()).reference();
        return new SetValue(parts, Encoding.NUMBER_SET, listpack, Holder.DETACHED);
    }

    private Intset numbers() {
        return new Intset(memory, root());
    }

    private Listpack listpack() {
        return new Listpack(memory, root());
    }

    private ElementTable table() {
        return new ElementTable(parts, root());
    }

    @Override
    public long size() {
        return switch (encoding()) {
            case NUMBER_SET -> numbers().size();
            case SHORT_SET -> listpack().size();
            default -> table().size();
        };
    }

    public boolean contains(byte[] member, int offset, int length) {
        return switch (encoding()) {
            case NUMBER_SET ->
                DecimalText.isLong(member, offset, length)
                        && numbers().find(DecimalText.parse(member, offset, length)) >= 0;
            case SHORT_SET -> {
                Listpack listpack = listpack();
                yield listpack.find(member, offset, length, listpack.first(), 0) != 0;
            }
            default -> table().find(member, offset, length) != 0;
        };
    }

    public boolean contains(byte[] member) {
        return contains(member, 0, member.length);
    }

    /// Adds a member, and returns whether the member is new.
    public boolean add(byte[] member, int offset, int length) {
        if (encoding() == Encoding.NUMBER_SET) {
            if (DecimalText.isLong(member, offset, length)) {
                return add(DecimalText.parse(member, offset, length));
            }
            becomeStrings(true);
        }
        if (encoding() == Encoding.SHORT_SET) {
            Listpack listpack = listpack();
            if (listpack.find(member, offset, length, listpack.first(), 0) != 0) {
                return false;
            }
            boolean isSmall = parts.limits().packsSet(listpack.size() + 1L, length, (long) listpack.length() + length);
            if (isSmall || !reserveForConversion(listpack)) {
                listpack.append(parts.elements(1, length).add(member, offset, length));
                updateRoot(Encoding.SHORT_SET, listpack.reference());
                return true;
            }
            becomeTable();
        }
        ElementTable table = table();
        if (table.find(member, offset, length) != 0) {
            return false;
        }
        table.add(member, offset, length, 0);
        return true;
    }

    public boolean add(byte[] member) {
        return add(member, 0, member.length);
    }

    private boolean add(long number) {
        Intset numbers = numbers();
        if (!numbers.add(number)) {
            return false;
        }
        updateRoot(Encoding.NUMBER_SET, numbers.reference());
        if (!parts.limits().packsNumbers(numbers.size())) {
            becomeStrings(false);
        }
        return true;
    }

    /// Converts the intset to a listpack or a hash table.
    ///
    /// @param mayPack whether a listpack is allowed; an intset that outgrows its own limit becomes a hash table
    private void becomeStrings(boolean mayPack) {
        Intset numbers = numbers();
        Listpack listpack = Listpack.create(memory);
        int longest = 0;
        for (int index = 0; index < numbers.size(); index++) {
            byte[] member = DecimalText.bytes(numbers.at(index));
            longest = Math.max(longest, member.length);
            listpack.append(member);
        }
        memory.free(numbers.reference());
        updateRoot(Encoding.SHORT_SET, listpack.reference());
        boolean isSmall = mayPack && parts.limits().packsSet(listpack.size(), longest, listpack.length());
        if (!isSmall && reserveForConversion(listpack)) {
            becomeTable();
        }
    }

    private void becomeTable() {
        Listpack listpack = listpack();
        ElementTable table = ElementTable.create(parts);
        for (int at = listpack.first(); at != 0; at = listpack.next(at)) {
            byte[] member = listpack.bytes(at);
            table.add(member, 0, member.length, 0);
        }
        listpack.free();
        updateRoot(Encoding.SET, table.root());
    }

    /// Removes a member, and returns whether the member existed.
    public boolean remove(byte[] member, int offset, int length) {
        return switch (encoding()) {
            case NUMBER_SET ->
                DecimalText.isLong(member, offset, length)
                        && numbers().remove(DecimalText.parse(member, offset, length));
            case SHORT_SET -> {
                Listpack listpack = listpack();
                int at = listpack.find(member, offset, length, listpack.first(), 0);
                if (at != 0) {
                    listpack.remove(at, 1);
                    updateRoot(Encoding.SHORT_SET, listpack.reference());
                }
                yield at != 0;
            }
            default -> table().remove(member, offset, length);
        };
    }

    public boolean remove(byte[] member) {
        return remove(member, 0, member.length);
    }

    public void forEach(Consumer<byte[]> visitor) {
        ElementIterator iterator = ElementIterator.of(memory, encoding(), root());
        while (iterator.next()) {
            visitor.accept(iterator.element());
        }
    }

    /// Performs one SSCAN step. A member that exists throughout the scan is visited at least once.
    ///
    /// @return the next cursor, or 0 when the scan is complete
    public long scan(long cursor, Consumer<byte[]> visitor) {
        if (encoding() != Encoding.SET) {
            forEach(visitor);
            return 0;
        }
        return table().scan(cursor, record -> visitor.accept(ElementRecord.element(memory, memory.at(record))));
    }

    /// Returns a uniformly random member.
    public byte[] random(RandomGenerator random) {
        return switch (encoding()) {
            case NUMBER_SET -> {
                Intset numbers = numbers();
                yield DecimalText.bytes(numbers.at(random.nextInt(numbers.size())));
            }
            case SHORT_SET -> {
                Listpack listpack = listpack();
                yield listpack.bytes(listpack.at(random.nextInt(listpack.size())));
            }
            default -> ElementRecord.element(memory, memory.at(table().random(random)));
        };
    }

    @Override
    public SetValue copy() {
        if (encoding() == Encoding.SET) {
            int table = LinearHashTable.create(memory);
            SetValue empty = new SetValue(parts, Encoding.SET, table, Holder.DETACHED);
            return fillOrDiscard(empty, copy -> copy.table().copyAll(table()));
        }
        int root = encoding() == Encoding.NUMBER_SET
                ? numbers().copy().reference()
                : listpack().copy().reference();
        return new SetValue(parts, encoding(), root, Holder.DETACHED);
    }

    @Override
    public long bytes(int samples) {
        return encoding() == Encoding.SET ? table().bytes(samples) : memory.sizeOf(root());
    }

    @Override
    public boolean freeIncrementally() {
        if (encoding() == Encoding.SET) {
            return table().freeIncrementally(STEP_SIZE);
        }
        memory.free(root());
        return true;
    }

    @Override
    public boolean isLarge() {
        return encoding() == Encoding.SET;
    }

    @Override
    public long compact(long from) {
        switch (encoding()) {
            case NUMBER_SET -> updateRoot(Encoding.NUMBER_SET, numbers().compact());
            case SHORT_SET -> updateRoot(Encoding.SHORT_SET, listpack().compact());
            default -> {
                ElementTable table = table();
                updateRoot(Encoding.SET, table.compactRoot());
                return table.compact(
                        (int) from, STEP_SIZE, record -> memory.isSparse(record) ? memory.move(record) : record);
            }
        }
        return 0;
    }
}
