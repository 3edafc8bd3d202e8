package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.client.SourceServer.Product;
import io.redisreplicaset.datanode.resp.RespValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The read-only requests that identify a [SourceServer], and the parser of their replies. Any may be refused.
///
/// @param settings the names to read with `CONFIG GET`
/// @param listsModules whether to read the modules' arguments with `MODULE LIST`
public record SourceQuery(List<String> settings, boolean listsModules) {
    /// Needs only the permission `+info`.
    public static final SourceQuery BASIC = new SourceQuery(List.of(), false);

    private static final List<List<String>> INFO = List.of(List.of("INFO", "server"), List.of("INFO", "modules"));
    private static final String RELEASE = "_version:([0-9]{1,3})\\.([0-9]{1,2})\\.([0-9]{1,2})";
    private static final Pattern REDIS = Pattern.compile("(?m)^redis" + RELEASE);
    private static final Pattern VALKEY = Pattern.compile("(?m)^valkey" + RELEASE);
    private static final Pattern OWN = Pattern.compile("(?m)^rrs_version:");
    private static final Pattern MODULE = Pattern.compile("(?m)^module:name=([^,\\s]{1,64}),ver=([0-9]{1,9})");
    private static final int MAX_MODULES = 64;

    /// The first preview of Redis 8. Earlier modules take their settings only as arguments.
    private static final int FIRST_MODULE_WITH_SETTINGS = 79_900;

    /// The query that also reads the settings on which the commands of `source`'s modules depend.
    public static SourceQuery of(SourceServer source, List<DataType> types) {
        List<String> settings = new ArrayList<>();
        boolean listsModules = false;
        for (DataType type : typesOf(source, types)) {
            if (source.module(type.moduleName()).orElseThrow().version() >= FIRST_MODULE_WITH_SETTINGS) {
                settings.addAll(type.sourceSettings());
            } else {
                listsModules |= !type.sourceSettings().isEmpty();
            }
        }
        return new SourceQuery(List.copyOf(settings), listsModules);
    }

    /// Describes a server that is known only by the version in its RDB. See [ImportRules#usualModule].
    public static SourceServer assumed(boolean isValkey, String release, List<DataType> types) {
        Optional<Integer> version = version(REDIS, "redis_version:" + release);
        Product product = isValkey ? Product.VALKEY : version.isPresent() ? Product.REDIS : Product.UNKNOWN;
        SourceServer bare = new SourceServer(product, version.orElse(0), Map.of(), Map.of());
        Map<String, SourceServer.Module> modules = new HashMap<>();
        types.forEach(type -> modules.putAll(type.usualModule(bare)));
        return new SourceServer(product, bare.version(), modules, Map.of());
    }

    /// See [ImportRules#settingMismatches].
    public static List<String> settingMismatches(SourceServer source, List<DataType> types) {
        return typesOf(source, types).stream()
                .flatMap(type -> type.settingMismatches(source).stream())
                .toList();
    }

    /// The types whose module an external server has.
    public static List<DataType> typesOf(SourceServer source, List<DataType> types) {
        return types.stream()
                .filter(type -> source.product() != Product.OWN
                        && source.module(type.moduleName()).isPresent())
                .toList();
    }

    public List<List<String>> requests() {
        List<List<String>> requests = new ArrayList<>(INFO);
        settings.forEach(name -> requests.add(List.of("CONFIG", "GET", name)));
        if (listsModules) {
            requests.add(List.of("MODULE", "LIST"));
        }
        return requests;
    }

    /// @param replies one for each of [#requests]
    public SourceServer parse(List<RespValue> replies) {
        Map<String, List<String>> arguments = listsModules ? arguments(replies.getLast()) : Map.of();
        Map<String, SourceServer.Module> modules = new HashMap<>();
        MODULE.matcher(replies.get(1).asText())
                .results()
                .limit(MAX_MODULES)
                .forEach(line -> modules.put(
                        line.group(1),
                        new SourceServer.Module(
                                Integer.parseInt(line.group(2)), Optional.ofNullable(arguments.get(line.group(1))))));
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < settings.size(); i++) {
            RespValue value = pairs(replies.get(INFO.size() + i)).get(settings.get(i));
            if (value != null) {
                values.put(settings.get(i), value.asText());
            }
        }
        String server = replies.getFirst().asText();
        Optional<Integer> valkey = version(VALKEY, server);
        Optional<Integer> version = valkey.or(() -> version(REDIS, server));
        Product product = valkey.isPresent() ? Product.VALKEY : version.isPresent() ? Product.REDIS : Product.UNKNOWN;
        return new SourceServer(OWN.matcher(server).find() ? Product.OWN : product, version.orElse(0), modules, values);
    }

    private static Optional<Integer> version(Pattern field, String info) {
        return field.matcher(info).results().findFirst().map(SourceQuery::number);
    }

    private static int number(MatchResult release) {
        return Integer.parseInt(release.group(1)) * 10_000
                + Integer.parseInt(release.group(2)) * 100
                + Integer.parseInt(release.group(3));
    }

    private static Map<String, List<String>> arguments(RespValue moduleList) {
        Map<String, List<String>> byModule = new HashMap<>();
        for (RespValue module : elements(moduleList)) {
            Map<String, RespValue> fields = pairs(module);
            RespValue name = fields.get("name");
            if (name != null && fields.get("args") instanceof RespValue.Sequence(List<RespValue> arguments)) {
                byModule.put(
                        name.asText(), arguments.stream().map(RespValue::asText).toList());
            }
        }
        return byModule;
    }

    private static Map<String, RespValue> pairs(RespValue reply) {
        List<RespValue> elements = elements(reply);
        Map<String, RespValue> pairs = new HashMap<>();
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            pairs.put(elements.get(i).asText(), elements.get(i + 1));
        }
        return pairs;
    }

    private static List<RespValue> elements(RespValue reply) {
        return reply instanceof RespValue.Sequence(List<RespValue> elements) ? elements : List.of();
    }
}
