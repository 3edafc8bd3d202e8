package io.redisreplicaset.datanode.memory;

/// Out of off-heap memory: the OS refused more, or the reservation is full. The message gives the cause and the remedy.
public final class MemoryRefusedException extends RuntimeException {
    public MemoryRefusedException(String message) {
        super(message);
    }
}
