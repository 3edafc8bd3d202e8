package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.resource.StatusRecordCodec;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;

/// Stores a local replica set's id and status in a file, in place of the API server. Each update is an atomic
/// compare-and-swap on the version, and is fsynced before it takes effect.
///
/// Thread-safe.
final class StateFile {
    /// The contents of the state file.
    ///
    /// @param setId generated once, when the data directory is created
    record State(String setId, long version, Instant createdAt, RedisReplicaSetStatus status) {}

    private final JsonFile<State> file;
    private State state;

    private StateFile(JsonFile<State> file, State state) {
        this.file = file;
        this.state = state;
    }

    /// Loads the state file, or creates one for a new replica set.
    ///
    /// @param isNew whether no node has run in this directory yet
    /// @throws LocalRunException if the file is unreadable or has been lost; nothing is overwritten in that case
    static StateFile open(Path file, boolean isNew) throws LocalRunException {
        State fresh = new State(UUID.randomUUID().toString(), 1, Instant.now(), RedisReplicaSetStatus.empty());
        JsonFile<State> json = new JsonFile<>(file);
        return new StateFile(json, json.load(State.class, fresh, isNew, StateFile::isComplete));
    }

    private static boolean isComplete(State read) {
        if (read.setId() == null || read.setId().isEmpty() || read.createdAt() == null || read.status() == null) {
            return false;
        }
        SetRecord _ = StatusRecordCodec.read(String.valueOf(read.version()), read.status());
        return true;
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
        file.write(next);
        state = next;
        return true;
    }
}
