package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.modules.LeftBehind;
import io.redisreplicaset.datanode.modules.SearchCommand;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The aux field `replicaset-left-behind`, which keeps a set's [LeftBehind] with its data.
///
/// It needs no record in the replication stream: each data node loads it with a snapshot, and then applies the same
/// [SearchCommand]s. It begins with the set's id, because another set that copies this one loses nothing.
public final class LeftBehindRecord {
    static final String NAME = "replicaset-left-behind";

    private final Settings settings;
    private final NodeLog log;
    private LeftBehind state = new LeftBehind();

    LeftBehindRecord(Settings settings, NodeLog log) {
        this.log = log;
        this.settings = settings;
    }

    /// See [LeftBehind#describe].
    public List<String> describe() {
        return state.describe();
    }

    void apply(SearchCommand command, Request request, int database) {
        command.apply(
                request, database, state, added -> log.warning("Skipped in replicated commands: " + added.describe()));
    }

    void flush(int database) {
        state.flush(database);
    }

    /// Applies a loaded RDB.
    ///
    /// @param found the state in its modules' records
    /// @param field its aux field, if a data node wrote it
    void replace(LeftBehind found, Optional<byte[]> field) {
        state = found;
        field.map(value -> new String(value, StandardCharsets.US_ASCII))
                .filter(text -> text.startsWith(owner()))
                .ifPresent(text -> state.addAll(LeftBehind.parse(text.substring(owner().length()))));
    }

    void write(RdbWriter writer) {
        if (!state.isEmpty()) {
            writer.aux(NAME, owner() + state.text());
        }
    }

    private String owner() {
        return settings.get(Directives.REPLICASET_ID) + ",";
    }
}
