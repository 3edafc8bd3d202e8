package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.config.ConfigErrors;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.config.SettingsBuilder;
import io.redisreplicaset.datanode.config.UpstreamAddress;
import io.redisreplicaset.datanode.server.files.ConfigLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The parsed command line, in redis-server's syntax: `[redis.conf | -] [--directive value …]`.
///
/// @param file the config file; empty if there is none or the config came from standard input
/// @param users the directives that define ACL users
/// @param renamedCommands see [SettingsBuilder#renamedCommands]
/// @param warnings warnings about the settings, to be logged
/// @param sentinel the `sentinel` directives; empty on a data node
record CommandLine(
        Settings settings,
        Optional<Path> file,
        List<ConfigText.Line> users,
        Map<String, String> renamedCommands,
        List<String> warnings,
        Optional<List<ConfigText.Line>> sentinel) {
    /// The JVM puts this character in place of the bytes of an argument that are invalid in the locale's encoding.
    private static final String UNDECODABLE = "\uFFFD";

    private static final String SENTINEL = "--sentinel";
    private static final long SENTINEL_PORT = 26_379;

    private static final String USAGE = """
        Usage: rrs-node [redis.conf | -] [--directive value ...]
               rrs-node --sentinel sentinel.conf [--directive value ...]
               rrs-node --check dump.rdb | redis://host:port
               rrs-node --restore-test id report-file --dir directory [--directive value ...]
               rrs-node -v | --version
               rrs-node -h | --help

        Examples:
               rrs-node --port 7777 --dir /tmp/data --appendonly no
               rrs-node /etc/redis/redis.conf --loglevel verbose
               rrs-node --port 7778 --replicaof 127.0.0.1 7777

        The directives are those of redis.conf; CONFIG GET * lists the ones that this server knows.
        For replica set members and the replicaset-* directives, see docs/development/node-protocol.md.\
        """;

    private static final String SENTINEL_USAGE = """
        Usage: rrs-sentinel sentinel.conf [--directive value ...]
               rrs-sentinel -v | --version
               rrs-sentinel -h | --help

        Monitors masters and promotes a replica when enough Sentinels agree that one is down.

        The shortest sentinel.conf names a master, and how many Sentinels must agree:
               sentinel monitor mymaster 127.0.0.1 6379 2

        The Sentinel saves its state in that file, and must be allowed to replace it.
        It listens on port 26379, where SENTINEL HELP lists its commands.
        The directives are those of redis-sentinel 7.0: docs/sentinel.md.\
        """;

    /// Returns the program name to use in error messages.
    static String program(List<String> words) {
        return takeSentinelSwitch(new ArrayList<>(words)) ? "rrs-sentinel" : "rrs-node";
    }

    static String usage(List<String> words) {
        return words.contains(SENTINEL) ? SENTINEL_USAGE : USAGE;
    }

    /// Parses the command line, and loads any config file named there.
    ///
    /// @throws ConfigException names the invalid line or argument, the expected value and the actual one
    static CommandLine parse(List<String> words) throws ConfigException {
        SettingsBuilder builder = new SettingsBuilder();
        List<String> arguments = new ArrayList<>(words);
        boolean isSentinel = takeSentinelSwitch(arguments);
        if (isSentinel) {
            builder.settings().set(Directives.PORT, SENTINEL_PORT);
            builder.settings().set(Directives.PROTECTED_MODE, false);
        }
        ConfigErrors errors = new ConfigErrors();
        ConfigLoader loader = new ConfigLoader(builder, errors);
        int next = 0;
        Optional<Path> file = Optional.empty();
        if (!arguments.isEmpty() && !arguments.getFirst().startsWith("--")) {
            next = 1;
            if (arguments.getFirst().equals("-")) {
                loader.addStandardInput();
            } else {
                Path path = Path.of(arguments.getFirst()).toAbsolutePath();
                loader.addFile(path);
                file = Optional.of(path);
            }
        }
        addOptions(loader, arguments.subList(next, arguments.size()));
        errors.throwIfAny();
        List<ConfigText.Line> lines = builder.sentinelLines();
        if (isSentinel) {
            requireFileOfSentinel(file, lines);
            withoutData(builder.settings());
        } else if (!lines.isEmpty()) {
            throw new ConfigException(lines.getFirst().redactedLocation()
                    + ": this directive is valid only in Sentinel mode; start with " + SENTINEL);
        }
        return new CommandLine(
                builder.settings(),
                file,
                builder.users(),
                builder.renamedCommands(),
                builder.warnings(),
                isSentinel ? Optional.of(lines) : Optional.empty());
    }

    /// Removes the `--sentinel` flag from the arguments, and returns whether it was present. A later `--sentinel`
    /// with values, as in `--sentinel announce-port 1`, is a config directive and stays.
    private static boolean takeSentinelSwitch(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).equals(SENTINEL)
                    && (i == 0
                            || i + 1 == arguments.size()
                            || arguments.get(i + 1).startsWith("--"))) {
                arguments.remove(i);
                return true;
            }
        }
        return false;
    }

    private static void requireFileOfSentinel(Optional<Path> file, List<ConfigText.Line> lines) throws ConfigException {
        Path own =
                file.orElseThrow(() -> new ConfigException("a Sentinel needs a config file: it keeps its state there"));
        for (ConfigText.Line line : lines) {
            boolean isMonitor = line.arguments().stream().limit(1).anyMatch("monitor"::equalsIgnoreCase);
            if (isMonitor && !line.source().equals(own.toString())) {
                throw new ConfigException(
                        line.location() + ": this line is rewritten on each failover, so it must be in " + own);
            }
        }
    }

    /// Disables persistence and replication for a Sentinel. Its config is often copied from a server's, and it may
    /// share that server's directory.
    private static void withoutData(Settings settings) {
        settings.set(Directives.APPEND_ONLY, false);
        settings.set(Directives.SAVE, List.of());
        settings.set(Directives.SHUTDOWN_ON_SIGINT, Directives.SHUTDOWN_ON_SIGINT.defaultValue());
        settings.set(Directives.SHUTDOWN_ON_SIGTERM, Directives.SHUTDOWN_ON_SIGTERM.defaultValue());
        settings.set(Directives.REPLICA_OF, UpstreamAddress.NONE);
        settings.set(Directives.REPLICASET_ID, "");
    }

    /// Parses `--name value value --name value …`, and also `"--name value value"`. A directive's first value may start
    /// with `--`; any later argument that does starts a new directive.
    private static void addOptions(ConfigLoader loader, List<String> arguments) throws ConfigException {
        List<String> words = new ArrayList<>();
        for (String argument : arguments) {
            boolean wantsWord = words.size() == 1 && !isLoneSave(words);
            if (argument.startsWith("--") && argument.length() > 2 && !wantsWord) {
                addOption(loader, words);
                words = new ArrayList<>(split(argument.substring(2)));
            } else {
                words.add(argument);
            }
        }
        addOption(loader, words);
    }

    /// `--save` without values means `save ""`, because a generated command line may have an empty list of save points.
    private static boolean isLoneSave(List<String> words) {
        return words.size() == 1 && words.getFirst().equalsIgnoreCase("save");
    }

    private static List<String> split(String option) throws ConfigException {
        try {
            return ConfigText.split(option);
        } catch (IllegalArgumentException unbalanced) {
            // Report only the directive name: its value may be a password.
            throw new ConfigException(
                    "command line: '" + option.split("\\s", 2)[0] + " ...': " + unbalanced.getMessage());
        }
    }

    private static void addOption(ConfigLoader loader, List<String> words) throws ConfigException {
        if (words.isEmpty()) {
            return;
        }
        // `--replicaof "host port"` is equivalent to two separate arguments.
        ConfigText.Line line = new ConfigText.Line("command line", 0, isLoneSave(words) ? List.of("save", "") : words);
        if (line.mayHoldPassword() && words.stream().anyMatch(word -> word.contains(UNDECODABLE))) {
            throw new ConfigException(
                    line.redactedLocation() + ": the value is not valid text in this locale. Put it in a config file");
        }
        loader.add(line);
    }
}
