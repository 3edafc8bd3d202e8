package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.WriteFootprint;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ExtendedValue;
import io.redisreplicaset.datanode.value.ValueBuilder;
import io.redisreplicaset.datanode.value.ValueParts;
import io.redisreplicaset.datanode.value.extended.CommandSource;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.FieldSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The data type `MBbloom--` of Redis's module `bf`.
public final class BloomType implements DataType {
    static final int CODE = 2;
    static final String MODULE = "bf";

    private static final int RDB_VERSION = 4;

    @Override
    public int code() {
        return CODE;
    }

    @Override
    public String name() {
        return "MBbloom--";
    }

    @Override
    public int rdbVersion() {
        return RDB_VERSION;
    }

    @Override
    public String displayName() {
        return "Bloom filter";
    }

    @Override
    public String capability() {
        return "bloom";
    }

    @Override
    public String moduleName() {
        return MODULE;
    }

    @Override
    public int moduleVersion() {
        return 80800;
    }

    @Override
    public void register(CommandTable table) {
        BloomCommands.register(table);
    }

    @Override
    public WriteFootprint footprint(Settings settings, Database database, CommandSpec spec, Request request) {
        return FilterFootprint.of(settings, database, spec, request);
    }

    @Override
    public ExtendedValue open(ValueParts parts, int root, CollectionValue.Holder holder) {
        return new BloomFilter(parts, root, holder);
    }

    @Override
    public FieldSource fields(DataReader data, int root) {
        return new FilterFields(new FilterReader(data, root));
    }

    @Override
    public CommandSource commands(DataReader data, int root, byte[] key) {
        return new FilterChunks(new FilterReader(data, root), key);
    }

    @Override
    public ValueBuilder builder(ValueParts parts, int rdbVersion) {
        requireSupported(rdbVersion);
        return new FilterLoader(parts);
    }

    @Override
    public FieldSink validator(int rdbVersion) {
        requireSupported(rdbVersion);
        return new FilterDecoder();
    }

    private static void requireSupported(int rdbVersion) {
        Shape.require(rdbVersion == RDB_VERSION, "format version " + RDB_VERSION, "format version", rdbVersion);
    }

    @Override
    public Optional<String> importRefusal(SourceServer source, Request request) {
        return SourceDefaults.refusal(source);
    }

    @Override
    public Map<String, SourceServer.Module> usualModule(SourceServer server) {
        return Map.of(MODULE, new SourceServer.Module(moduleVersion(), Optional.empty()));
    }

    @Override
    public List<String> sourceSettings() {
        return SourceDefaults.DIRECTIVES.stream().map(Directive::name).toList();
    }

    @Override
    public List<String> settingMismatches(SourceServer source) {
        if (SourceDefaults.refusal(source).isPresent()) {
            return List.of();
        }
        return SourceDefaults.DIRECTIVES.stream()
                .flatMap(directive -> SourceDefaults.mismatch(source, directive).stream())
                .map(mismatch ->
                        mismatch + ", so each Bloom filter that it creates with that default costs a full sync."
                                + " Create filters with BF.RESERVE and EXPANSION during the import")
                .toList();
    }
}
