package io.redisreplicaset.operator.local;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.resource.StatusRecordCodec;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.UUID;

/// Stores a local replica set's id and status in a file, in place of the API server. Each update is an atomic
/// compare-and-swap on the version, and is fsynced before it takes effect.
///
/// A failover must be able to write this file even on a full disk. A placeholder file therefore reserves space: it is
/// deleted to make room for the write, and then re-created.
///
/// Thread-safe.
final class StateFile {
    /// The size of the placeholder file that is deleted to free space on a full disk. Many times the largest state
    /// file.
    private static final int RESERVE_BYTES = 256 * 1024;

    /// The contents of the state file.
    ///
    /// @param setId generated once, when the data directory is created
    record State(String setId, long version, Instant createdAt, RedisReplicaSetStatus status) {}

    private final KubernetesSerialization json = new KubernetesSerialization();
    private final Path file;
    private State state;

    private StateFile(Path file, State state) {
        this.file = file;
        this.state = state;
    }

    /// Loads the state file, or creates one for a new replica set.
    ///
    /// @param isNew whether no node has run in this directory yet
    /// @throws LocalRunException if the file is unreadable or has been lost; nothing is overwritten in that case
    static StateFile open(Path file, boolean isNew) throws LocalRunException {
        if (!isNew && !Files.exists(file)) {
            throw new LocalRunException(
                    file + " is missing, but the directory contains node data. Restore the file from a "
                            + "backup, or delete the directory to start again with no data");
        }
        State fresh = new State(UUID.randomUUID().toString(), 1, Instant.now(), RedisReplicaSetStatus.empty());
        try {
            StateFile opened = new StateFile(file, fresh);
            if (Files.exists(file)) {
                opened.state = opened.read();
            } else {
                opened.write(fresh);
            }
            opened.fillReserve();
            return opened;
        } catch (IOException | RuntimeException unreadable) {
            throw new LocalRunException(
                    file + " cannot be used: " + firstLine(unreadable)
                            + ". It records which node was master, so it was left unchanged. To start again "
                            + "with no data, delete its directory",
                    unreadable);
        }
    }

    private State read() throws IOException {
        State read = json.unmarshal(Files.readString(file), State.class);
        // Validate now, so that missing or invalid fields fail at startup and not on first use.
        boolean isComplete = read != null && read.setId() != null && read.createdAt() != null && read.status() != null;
        if (!isComplete || read.setId().isEmpty()) {
            throw new IOException("required fields are missing");
        }
        SetRecord _ = StatusRecordCodec.read(String.valueOf(read.version()), read.status());
        return read;
    }

    /// Returns the message's first line, without the source location that Jackson appends.
    private static String firstLine(Exception failed) {
        return String.valueOf(failed.getMessage()).lines().findFirst().orElse("it is empty");
    }

    synchronized State state() {
        return state;
    }

    /// Replaces the status if the version is still `expected`.
    ///
    /// @return false on a version conflict
    synchronized boolean replace(long expected, RedisReplicaSetStatus status) {
        if (state.version() != expected) {
            return false;
        }
        State next = new State(state.setId(), expected + 1, state.createdAt(), status);
        write(next);
        state = next;
        return true;
    }

    private Path reserve() {
        return file.resolveSibling(file.getFileName() + ".reserve");
    }

    private void fillReserve() {
        try {
            if (!Files.exists(reserve())) {
                Files.write(reserve(), new byte[RESERVE_BYTES]);
            }
        } catch (IOException stillFull) {
            // Ignore a full disk: even a partly written file reserves some space for the next state update.
        }
    }

    private void write(State next) {
        try {
            writeOnce(next);
        } catch (UncheckedIOException refused) {
            if (!reserve().toFile().delete()) {
                throw refused;
            }
            try {
                writeOnce(next);
            } finally {
                fillReserve();
            }
        }
    }

    private void writeOnce(State next) {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.writeString(temporary, json.asJson(next), StandardCharsets.UTF_8);
            try (FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            // Fsync the directory, or a power loss could restore the old state and cause epochs to be reused.
            try (FileChannel directory = FileChannel.open(file.resolveSibling("."), StandardOpenOption.READ)) {
                directory.force(true);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "the set's state could not be written to " + temporary + ": " + PlainReason.of(failed), failed);
        }
    }
}
