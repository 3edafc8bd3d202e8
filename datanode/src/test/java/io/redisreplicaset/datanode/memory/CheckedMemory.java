package io.redisreplicaset.datanode.memory;

import java.lang.ref.Cleaner;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/// A `Memory` that enforces the access rules for data types, even when no snapshot is running. It rejects writes that
/// the current command has not announced with `willWrite`, accesses outside live allocations, and calls from any thread
/// but the one that created it. Freed memory is poisoned immediately, and compaction moves every allocation that it
/// checks.
public final class CheckedMemory extends Memory {
    private static final long CAPACITY = 256L << 20;
    private static final byte GARBAGE = (byte) 0xDB;

    /// Releases the address space on garbage collection, because tests create whole nodes and never close them.
    private static final Cleaner CLEANER = Cleaner.create();

    private final Thread mainThread = Thread.currentThread();
    private Cleaner.Cleanable closing = () -> {};

    private final AnnouncedRanges announced = new AnnouncedRanges();

    private boolean compacts;

    private BooleanSupplier grantsReservation = () -> true;

    private int[] lastPrefetched = {};

    private CheckedMemory(AddressSpace addresses) {
        super(addresses);
    }

    public static CheckedMemory reserve() {
        return reserve(CAPACITY);
    }

    public static CheckedMemory reserve(long capacity) {
        AddressSpace addresses = new AddressSpace(capacity, Reservation::of);
        CheckedMemory memory = new CheckedMemory(addresses);
        memory.closing = CLEANER.register(memory, addresses::close);
        return memory;
    }

    @Override
    public void close() {
        closing.clean();
    }

    /// Lets `grants` decide every reservation, even one that is too small for a real check. It replaces the guard.
    public void reservesIf(BooleanSupplier grants) {
        grantsReservation = grants;
        guard(_ -> grants.getAsBoolean());
    }

    @Override
    public boolean prepare(long bytes) {
        return grantsReservation.getAsBoolean() && super.prepare(bytes);
    }

    @Override
    public void reserveForElement(long elementBytes) {
        if (!grantsReservation.getAsBoolean()) {
            throw new MemoryRefusedException("the test refuses an element of " + elementBytes + " bytes");
        }
        super.reserveForElement(elementBytes);
    }

    private void announce(long at, long length) {
        announced.add(at, at + length);
    }

    private void checkMainThread() {
        if (!mainThread.equals(Thread.currentThread())) {
            throw new AssertionError("thread " + Thread.currentThread().getName() + " does not own the data");
        }
    }

    private void checkInUse(long at, long length) {
        checkMainThread();
        boolean isRoots = at >= ROOTS && at + length <= ROOTS + ROOTS_LENGTH;
        if (length > 0 && !isRoots && !allocator().isInUse(at, length)) {
            throw new AssertionError(length + " bytes at " + at + " are not in a piece in use");
        }
    }

    private void checkWrite(long at, long length) {
        checkInUse(at, length);
        if (length > 0 && !announced.covers(at, at + length)) {
            throw new AssertionError("a change of " + length + " bytes at " + at + " was not announced");
        }
    }

    @Override
    public void willWrite(long at, long length) {
        checkInUse(at, length);
        super.willWrite(at, length);
        announce(at, length);
    }

    @Override
    public int allocate(long bytes) {
        checkMainThread();
        int reference = super.allocate(bytes);
        announce(at(reference), sizeOf(reference));
        return reference;
    }

    @Override
    void deallocate(int reference) {
        checkMainThread();
        long at = at(reference);
        long size = sizeOf(reference);
        if (isFreeToWrite(at, size)) { // otherwise the running snapshot needs it
            super.fill(at, size, GARBAGE);
        }
        super.deallocate(reference);
        announced.removeWithin(at, at + size); // the same command may reallocate it
    }

    @Override
    public void endCommand() {
        checkMainThread();
        announced.clear();
        super.endCommand();
    }

    @Override
    public boolean beginCompaction(boolean isThorough) {
        compacts = !hasSnapshot();
        return compacts;
    }

    @Override
    public boolean isSparse(int reference) {
        checkInUse(at(reference), 1);
        return compacts;
    }

    @Override
    public boolean isCompacting() {
        return compacts;
    }

    @Override
    public void endCompaction() {
        compacts = false;
    }

    @Override
    public byte getByte(long at) {
        checkInUse(at, Byte.BYTES);
        return super.getByte(at);
    }

    @Override
    public short getShort(long at) {
        checkInUse(at, Short.BYTES);
        return super.getShort(at);
    }

    @Override
    public int getInt(long at) {
        checkInUse(at, Integer.BYTES);
        return super.getInt(at);
    }

    @Override
    public long getLong(long at) {
        checkInUse(at, Long.BYTES);
        return super.getLong(at);
    }

    @Override
    public void copyOut(long from, byte[] to, int offset, int length) {
        checkInUse(from, length);
        super.copyOut(from, to, offset, length);
    }

    @Override
    public void prefetch(int[] references, int from, int to) {
        for (int i = from; i < to; i++) {
            if (references[i] != 0) {
                checkInUse(at(references[i]), 1);
            }
        }
        super.prefetch(references, from, to);
        lastPrefetched = Arrays.copyOfRange(references, from, to);
    }

    /// Returns the references passed to the last `prefetch` call.
    public int[] lastPrefetched() {
        return lastPrefetched;
    }

    @Override
    public void putByte(long at, byte value) {
        checkWrite(at, Byte.BYTES);
        super.putByte(at, value);
    }

    @Override
    public void putShort(long at, short value) {
        checkWrite(at, Short.BYTES);
        super.putShort(at, value);
    }

    @Override
    public void putInt(long at, int value) {
        checkWrite(at, Integer.BYTES);
        super.putInt(at, value);
    }

    @Override
    public void putLong(long at, long value) {
        checkWrite(at, Long.BYTES);
        super.putLong(at, value);
    }

    @Override
    public void copyIn(byte[] from, int offset, long to, int length) {
        checkWrite(to, length);
        super.copyIn(from, offset, to, length);
    }

    @Override
    public void copy(long from, long to, long length) {
        checkInUse(from, length);
        checkWrite(to, length);
        super.copy(from, to, length);
    }

    @Override
    public void fill(long at, long length, byte value) {
        checkWrite(at, length);
        super.fill(at, length, value);
    }
}
