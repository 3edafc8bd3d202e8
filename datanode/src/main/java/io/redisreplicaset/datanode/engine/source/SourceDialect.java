package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.SourceQuery;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import java.util.Optional;

/// Knows which server is at the other end of the replication link, and asks the data types' [ImportRules] about its
/// commands.
///
/// Nothing is stored: each session asks the source, with every poll of its control connection. An answer counts only
/// for the replication ID that came with it, and a source that restarts or fails over gets a new one. An unidentified
/// source is safe but costs full syncs, so a new link waits for the answer, or for the control connection to fail. It
/// does not wait if the last server had no modules. One of our own data nodes identifies itself in the link's
/// handshake.
final class SourceDialect {
    /// Refused requests fill the source's ACL log, so they are repeated only after this many polls.
    private static final int POLLS_BETWEEN_REFUSALS = 60;

    private record Answer(SourceServer server, ReplicationId id) {}

    private final CommandTable commands;
    private final List<DataType> types;

    /// The last complete answer; empty if the control connection has been lost since.
    private Optional<Answer> answer = Optional.empty();

    /// The server behind the current link, or behind the last one.
    private SourceServer linked = SourceServer.UNKNOWN;

    private SourceServer latest = SourceServer.UNKNOWN;
    private SourceQuery query = SourceQuery.BASIC;
    private boolean mayHaveModules = true;
    private boolean isAwaited;
    private boolean isAskedSinceLink;
    private boolean isLostSinceLink;
    private boolean isLinkedToDataNode;

    /// Whether the current link has applied a command because of what [#linked] says.
    private boolean hasRelied;

    private int pollsUntilRetry;
    private Optional<String> doubt = Optional.empty();

    SourceDialect(CommandTable commands) {
        this.commands = commands;
        this.types = commands.dataTypes();
    }

    // ---- Identifying the source

    /// Called when a replication stream starts, after a full sync or a partial resync.
    void linkedTo(ReplicationId id) {
        Optional<Answer> current = answer.filter(known -> known.id().equals(id));
        linked = current.map(Answer::server).orElse(SourceServer.UNKNOWN);
        isAwaited = current.isEmpty() && mayHaveModules;
        isAskedSinceLink = false;
        isLostSinceLink = false;
        hasRelied = false;
    }

    /// Records whether the server of the current link has said in the handshake that it is a data node.
    void streamStarted(boolean isDataNode) {
        isLinkedToDataNode = isDataNode;
    }

    /// Whether the stream must wait for the next answer, which should be requested at once.
    boolean isAwaited() {
        return isAwaited;
    }

    /// Returns the query for the batch that is being sent.
    SourceQuery nextQuery() {
        isAskedSinceLink = true;
        return pollsUntilRetry > 0 ? SourceQuery.BASIC : query;
    }

    /// @param id the replication ID in the same batch
    /// @param followed the replication ID of the imported data; empty before the first full sync
    void answered(SourceQuery asked, SourceServer server, ReplicationId id, Optional<ReplicationId> followed) {
        query = SourceQuery.of(server, types);
        if (!asked.equals(query) && pollsUntilRetry == 0) {
            return;
        }
        pollsUntilRetry = Math.max(0, pollsUntilRetry - 1);
        if (asked.equals(query) && !query.equals(SourceQuery.BASIC) && !disclosesSettings(server)) {
            pollsUntilRetry = POLLS_BETWEEN_REFUSALS;
        }
        if (server.settings().entrySet().stream()
                .anyMatch(now ->
                        !latest.setting(now.getKey()).orElse(now.getValue()).equals(now.getValue()))) {
            doubt = Optional.of("its module settings have changed");
        }
        latest = server;
        mayHaveModules = !server.modules().isEmpty();
        answer = Optional.of(new Answer(server, id));
        if (followed.equals(Optional.of(id))) {
            relink(server);
        }
        isAwaited &= !isAskedSinceLink && !followed.equals(Optional.of(id));
    }

    private static boolean disclosesSettings(SourceServer server) {
        return !server.settings().isEmpty()
                || server.modules().values().stream()
                        .anyMatch(module -> module.arguments().isPresent());
    }

    /// A source that is a replica keeps its replication ID through an upgrade, which may be noticed a moment late.
    private void relink(SourceServer server) {
        boolean hasChanged = linked.modules().entrySet().stream()
                .anyMatch(before -> server.module(before.getKey())
                        .filter(now -> now.version() != before.getValue().version())
                        .isPresent());
        if (hasRelied && hasChanged) {
            doubt = Optional.of("its modules have changed");
        }
        linked = server;
    }

    /// The replication link keeps its server, since another one would need a new connection.
    void lost() {
        answer = Optional.empty();
        // The first connection that is lost may still have led to the former server, so the stream waits for one more.
        isAwaited &= !isLostSinceLink;
        isLostSinceLink = true;
        pollsUntilRetry = 0;
    }

    /// Returns, once, why commands that were already applied may have meant something else on the source.
    Optional<String> takeDoubt() {
        Optional<String> why = doubt;
        doubt = Optional.empty();
        return why;
    }

    boolean hasDoubt() {
        return doubt.isPresent();
    }

    /// See [ImportRules#settingMismatches].
    List<String> settingMismatches() {
        return SourceQuery.settingMismatches(latest, types);
    }

    // ---- Judging its commands

    /// Returns why the source's command must not be applied. Otherwise lets its handler know the source.
    Optional<String> refusal(Client upstream, Request request) {
        SourceServer server = isLinkedToDataNode ? SourceServer.DATA_NODE : linked;
        upstream.importsFrom(server);
        if (server.product() == SourceServer.Product.OWN) {
            return Optional.empty();
        }
        Command command = commands.findByOriginalName(request);
        if (command != null && command.spec().extendedType() instanceof DataType type) {
            hasRelied = true;
            return type.importRefusal(linked, request);
        }
        // Redis before 7.0 can be set to replicate a script itself, whose commands would pass unseen.
        boolean isScript = request.is(0, "eval") || request.is(0, "evalsha");
        return isScript && !SourceQuery.typesOf(linked, types).isEmpty()
                ? Optional.of("a script may call module commands that mean something else here. Set"
                        + " lua-replicate-commands yes on the source")
                : Optional.empty();
    }
}
