package io.redisreplicaset.datanode.engine.dispatch;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STREAM_FRAMING;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.modules.SearchCommand;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The [SearchCommand]s, which exist only for a replication stream or an AOF. They are in no command table, so clients,
/// scripts, `COMMAND` and ACLs do not see them.
final class SkippedCommands {
    private record Entry(SearchCommand kind, Command command) {}

    private final Map<String, Entry> byName = new HashMap<>();

    /// Few nodes ever see such a command, so they are built on first use.
    private void build() {
        for (SearchCommand kind : SearchCommand.values()) {
            kind.names().forEach(name -> byName.put(name, new Entry(kind, commandOf(kind, name))));
        }
    }

    private static Command commandOf(SearchCommand kind, String name) {
        return define(CommandGroup.SERVER, name, -kind.minArguments(), "", "")
                .flags(LOADING, STALE, STREAM_FRAMING)
                .runs(in -> {
                    in.node().runtimeState().searchCommandSkipped(kind, in);
                    in.reply().ok();
                });
    }

    /// Returns null if the request is none of these commands.
    ///
    /// @throws ErrorReply if skipping it would leave keys that its sender has deleted
    @Nullable
    Command find(Request request) {
        if (byName.isEmpty()) {
            build();
        }
        Entry entry = byName.get(Ascii.lowerCase(CommandLookup.nameIn(request)));
        if (entry == null) {
            return null;
        }
        if (entry.kind().deletesKeys(request)) {
            throw new ErrorReply("ERR unknown keys would have to be deleted with a search index");
        }
        return entry.command();
    }
}
