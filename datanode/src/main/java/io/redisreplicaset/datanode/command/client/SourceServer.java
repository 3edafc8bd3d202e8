package io.redisreplicaset.datanode.command.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The external server whose replication stream an import applies. Servers store different values for the same module
/// command, so its meaning depends on these facts. A fact that the server has not disclosed is absent.
///
/// @param version such as 80800 for 8.8.0; 0 if unknown
/// @param modules by the name in `INFO modules`, in its exact case: RedisJSON is `ReJSON`, and valkey-json is `json`
/// @param settings the server's answers to `CONFIG GET`, for the settings that the data types ask for
public record SourceServer(Product product, int version, Map<String, Module> modules, Map<String, String> settings) {
    public static final SourceServer UNKNOWN = new SourceServer(Product.UNKNOWN, 0, Map.of(), Map.of());
    public static final SourceServer DATA_NODE = new SourceServer(Product.OWN, 0, Map.of(), Map.of());

    public enum Product {
        REDIS,
        VALKEY,
        /// A data node of this project, whose stream means the same here.
        OWN,
        UNKNOWN
    }

    /// @param version such as 20803 for 2.8.3
    /// @param arguments the arguments that it was loaded with; empty unless `MODULE LIST` has shown them
    public record Module(int version, Optional<List<String>> arguments) {}

    public SourceServer {
        modules = Map.copyOf(modules);
        settings = Map.copyOf(settings);
    }

    public Optional<Module> module(String name) {
        return Optional.ofNullable(modules.get(name));
    }

    public Optional<String> setting(String name) {
        return Optional.ofNullable(settings.get(name));
    }

    /// Names the server in a message, such as `Redis 8.8.0`.
    public String describe() {
        String number = version / 10_000 + "." + version / 100 % 100 + "." + version % 100;
        return switch (product) {
            case REDIS -> "Redis " + number;
            case VALKEY -> "Valkey " + number;
            case OWN -> "a data node";
            case UNKNOWN -> "an unidentified server";
        };
    }
}
