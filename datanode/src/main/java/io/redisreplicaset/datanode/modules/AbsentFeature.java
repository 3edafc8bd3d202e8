package io.redisreplicaset.datanode.modules;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A feature of Redis 8, Redis Stack or valkey-bundle that this server does not have.
public enum AbsentFeature {
    SEARCH("search indexes", "_?ft\\.\\w+|search\\.\\w+", "ft_index0", "ft_invidx", "ft_tagidx", "numericdx"),
    SUGGESTIONS("search suggestions", "", "trietype0"),
    VECTOR_SETS(
            "vector sets",
            "v(add|card|dim|emb|getattr|info|ismember|links|randmember|range|rem|setattr|sim)",
            "vectorset"),
    ARRAYS(
            "arrays",
            "ar(count|del|delrange|get|getrange|grep|info|insert|lastitems|len|mget|mset|next|op|ring|scan|seek|set)"),
    TIME_SERIES("time series", "(ts|timeseries)\\.\\w+", "TSDB-TYPE"),
    CUCKOO("Cuckoo filters", "cf\\.\\w+", "MBbloomCF"),
    COUNT_MIN("Count-Min sketches", "cms\\.\\w+", "CMSk-TYPE"),
    TOP_K("Top-K sketches", "topk\\.\\w+", "TopK-TYPE"),
    T_DIGEST("t-digest sketches", "tdigest\\.\\w+", "TDIS-TYPE"),
    VALKEY_BLOOM("Bloom filters in Valkey's format", "bf\\.load", "bloomfltr"),
    GRAPHS("graphs", "graph\\.\\w+", "graphdata", "graphmeta"),
    GEARS("RedisGears functions", "tfcall|tfcallasync|tfunction|_?rg\\.\\w+|redisgears_2\\.\\w+", "GearsType");

    /// No command of these features has a longer name.
    private static final int MAX_COMMAND_CHARS = 64;

    private final String plural;
    private final Pattern commands;

    @SuppressWarnings("ImmutableEnumChecker") // from List.of
    private final List<String> typeNames;

    AbsentFeature(String plural, String commands, String... typeNames) {
        this.plural = plural;
        this.commands = Pattern.compile(commands, Pattern.CASE_INSENSITIVE);
        this.typeNames = List.of(typeNames);
    }

    /// @param name a command without its subcommand, in any case
    public static Optional<AbsentFeature> ofCommand(String name) {
        if (name.isEmpty() || name.length() > MAX_COMMAND_CHARS) {
            return Optional.empty();
        }
        return Stream.of(values())
                .filter(feature -> feature.commands.matcher(name).matches())
                .findFirst();
    }

    /// @param name the nine characters that identify a module's type in an RDB
    public static Optional<AbsentFeature> ofType(String name) {
        return Stream.of(values())
                .filter(feature -> feature.typeNames.contains(name))
                .findFirst();
    }

    /// The text to append to an error about an unknown command; empty if it belongs to none of these features.
    public static String hintForCommand(String name) {
        return ofCommand(name).map(feature -> "(" + feature.refusal() + ")").orElse("");
    }

    /// Such as `vector sets are not supported`.
    public String refusal() {
        return plural + " are not supported";
    }
}
