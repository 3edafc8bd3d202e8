package io.redisreplicaset.datanode.type.json;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.WriteFootprint;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.type.json.command.JsonCommands;
import io.redisreplicaset.datanode.type.json.dialect.JsonImportRules;
import io.redisreplicaset.datanode.type.json.store.JsonBuilder;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.text.JsonSink;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ExtendedValue;
import io.redisreplicaset.datanode.value.ValueBuilder;
import io.redisreplicaset.datanode.value.ValueParts;
import io.redisreplicaset.datanode.value.extended.CommandSource;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.FieldSource;
import java.util.Map;
import java.util.Optional;

/// The data type `ReJSON-RL` of Redis's module `ReJSON`. It saves documents as text, which RedisJSON and valkey-json
/// both load.
public final class JsonType implements DataType {
    /// Most documents are smaller than their text. Short doubles and wide objects take up to about twice as much.
    private static final int STORED_BYTES_PER_TEXT_BYTE = 2;

    @Override
    public int code() {
        return JsonDocument.CODE;
    }

    @Override
    public String name() {
        return "ReJSON-RL";
    }

    @Override
    public int rdbVersion() {
        return DocumentDecoder.TEXT_VERSION;
    }

    @Override
    public String displayName() {
        return "JSON";
    }

    @Override
    public String capability() {
        return "json";
    }

    @Override
    public String moduleName() {
        return "ReJSON";
    }

    @Override
    public int moduleVersion() {
        return 80800;
    }

    @Override
    public void register(CommandTable table) {
        JsonCommands.register(table, this);
    }

    @Override
    public WriteFootprint footprint(Settings settings, Database database, CommandSpec spec, Request request) {
        long textBytes = request.argumentBytes();
        return textBytes >= SharedBytes.MIN_BYTES && spec.has(CommandFlag.DENYOOM)
                ? new WriteFootprint(STORED_BYTES_PER_TEXT_BYTE * textBytes, 0)
                : WriteFootprint.NONE;
    }

    @Override
    public ExtendedValue open(ValueParts parts, int root, CollectionValue.Holder holder) {
        return new JsonDocument(this, parts, root, holder);
    }

    @Override
    public FieldSource fields(DataReader data, int root) {
        return new DocumentFields(JsonNode.ofDocument(data, root));
    }

    @Override
    public CommandSource commands(DataReader data, int root, byte[] key) {
        return new RebuildCommands(JsonNode.ofDocument(data, root), key);
    }

    @Override
    public ValueBuilder builder(ValueParts parts, int rdbVersion) {
        return new DocumentLoader(this, new JsonBuilder(parts), rdbVersion);
    }

    @Override
    public FieldSink validator(int rdbVersion) {
        return new DocumentDecoder(JsonSink.discarding(), rdbVersion);
    }

    @Override
    public Optional<String> importRefusal(SourceServer source, Request request) {
        return JsonImportRules.refusal(source, request);
    }

    @Override
    public Map<String, SourceServer.Module> usualModule(SourceServer server) {
        return JsonImportRules.usualModule(server);
    }
}
