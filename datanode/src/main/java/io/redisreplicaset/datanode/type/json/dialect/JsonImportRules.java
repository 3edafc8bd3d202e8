package io.redisreplicaset.datanode.type.json.dialect;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.PathBudget;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks a source's JSON write twice: by its arguments when it arrives, and against the document just before it runs.
public final class JsonImportRules {
    private static final String OVERLAP = "writes to one key that may depend on each other";

    private static final int REDIS_7_4 = 70_400;

    private JsonImportRules() {}

    /// Redis 8 includes the RedisJSON of its own version, and Redis Stack 7.4 has 2.8.
    public static Map<String, SourceServer.Module> usualModule(SourceServer server) {
        if (server.product() == SourceServer.Product.VALKEY) {
            return Map.of("json", new SourceServer.Module(0, Optional.empty()));
        }
        if (server.version() < REDIS_7_4) {
            return Map.of();
        }
        int version = server.version() < Dialect.V8_0 ? Dialect.V2_8 : server.version();
        return Map.of("ReJSON", new SourceServer.Module(version, Optional.empty()));
    }

    /// Returns why the request must not be applied, whatever the document holds.
    public static Optional<String> refusal(SourceServer source, Request request) {
        Dialect dialect = Dialect.of(source);
        try {
            for (Write write : Write.allOf(request)) {
                PathRules.checkSyntax(dialect, write.path());
                ValueRules.check(dialect, write);
            }
            return Optional.empty();
        } catch (Disagreement e) {
            return Optional.of(e.reason());
        } catch (ErrorReply e) {
            return Optional.of("this server cannot read its path: " + e.text());
        }
    }

    /// Checks a write that has passed [#refusal] against its documents. It does nothing unless an import's source sent
    /// the write.
    ///
    /// @throws ErrorReply the write must not be applied
    public static void checkDocuments(Invocation in) {
        Optional<SourceServer> source = in.client().foreignSource();
        if (source.isEmpty()) {
            return;
        }
        try {
            checkDocuments(in, new DocumentRules(Dialect.of(source.get()), PathBudget.of(in)));
        } catch (Disagreement e) {
            throw new ErrorReply("ERR " + e.reason());
        }
    }

    private static void checkDocuments(Invocation in, DocumentRules rules) {
        Map<ByteBuffer, List<Write>> byKey = new HashMap<>();
        for (Write write : Write.allOf(in.request())) {
            byKey.computeIfAbsent(in.request().view(write.keyIndex()), _ -> new ArrayList<>())
                    .add(write);
        }
        for (List<Write> writes : byKey.values()) {
            if (writes.stream()
                    .allMatch(write ->
                            write.verb() == Write.Verb.MSET && write.path().isRoot())) {
                continue;
            }
            JsonDocument document = in.extended(in.lookupWrite(writes.getFirst().keyIndex()), JsonDocument.class);
            List<Match> targets = new ArrayList<>();
            for (Write write : writes) {
                Disagreement.refuseIf(
                        writes.size() > 1 && (document == null || !write.path().isStatic()), OVERLAP);
                if (document != null) {
                    List<Match> matches = rules.check(write, document.node());
                    // Only static paths are compared, so this copies at most one match.
                    targets.addAll(writes.size() > 1 ? matches : List.of());
                }
            }
            // Redis resolves all paths of JSON.MSET first, and valkey-json each after the writes before it.
            Disagreement.refuseIf(
                    writes.size() > 1 && (targets.size() < writes.size() || !Match.areDisjoint(targets)), OVERLAP);
        }
    }
}
