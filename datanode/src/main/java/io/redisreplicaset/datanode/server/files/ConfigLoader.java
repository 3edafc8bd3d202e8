package io.redisreplicaset.datanode.server.files;

import io.redisreplicaset.datanode.config.ConfigErrors;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.SettingsBuilder;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.text.GlobPattern;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads config files and their `include` directives at startup. Continues after an error to report all at once.
public final class ConfigLoader {
    /// Limits `include` nesting, so that circular includes fail.
    private static final int MAX_INCLUDE_DEPTH = 16;

    private static final Pattern WILDCARD = Pattern.compile("[*?\\[]");

    private final SettingsBuilder builder;
    private final ConfigErrors errors;

    /// @param errors receives the invalid directives
    public ConfigLoader(SettingsBuilder builder, ConfigErrors errors) {
        this.builder = builder;
        this.errors = errors;
    }

    /// Loads the directives of a config file and its includes.
    ///
    /// @throws ConfigException a file can't be read or split into directives
    public void addFile(Path path) throws ConfigException {
        addFile(path, 0);
    }

    private void addFile(Path path, int depth) throws ConfigException {
        if (depth > MAX_INCLUDE_DEPTH) {
            throw new ConfigException("include " + path + ": more than " + MAX_INCLUDE_DEPTH + " files deep");
        }
        try {
            addAll(path.toString(), Files.readAllBytes(path), depth);
        } catch (IOException unreadable) {
            throw new ConfigException("can't read config file '" + path + "': " + PlainReason.of(unreadable));
        }
    }

    public void addStandardInput() throws ConfigException {
        try {
            addAll("standard input", System.in.readAllBytes(), 0);
        } catch (IOException unreadable) {
            throw new ConfigException(
                    "can't read the configuration from standard input: " + PlainReason.of(unreadable));
        }
    }

    public void add(ConfigText.Line line) {
        try {
            builder.add(line);
        } catch (ConfigException refused) {
            errors.add(refused);
        }
    }

    private void addAll(String source, byte[] file, int depth) throws ConfigException {
        if (isUtf16(file)) {
            throw new ConfigException(source + ": the file is encoded as UTF-16. Save it as UTF-8");
        }
        for (ConfigText.Line line : ConfigText.parse(source, ConfigText.lines(file))) {
            if (line.name().equalsIgnoreCase("include") && line.arguments().size() == 1) {
                for (Path path : included(line)) {
                    addFile(path, depth + 1);
                }
            } else {
                add(line);
            }
        }
    }

    private static boolean isUtf16(byte[] file) {
        String mark = HexFormat.of().formatHex(file, 0, Math.min(2, file.length));
        return mark.equals("fffe") || mark.equals("feff");
    }

    private static List<Path> included(ConfigText.Line line) throws ConfigException {
        try {
            return expand(Path.of(line.arguments().getFirst()).toAbsolutePath());
        } catch (IOException unreadable) {
            throw new ConfigException(line.location() + ": " + PlainReason.of(unreadable));
        } catch (InvalidPathException invalid) {
            throw new ConfigException(line.location() + ": " + invalid.getReason());
        }
    }

    /// Expands wildcards as a shell does, in alphabetical order. A pattern may match nothing.
    private static List<Path> expand(Path pattern) throws IOException {
        Path parent = pattern.getParent();
        if (parent == null || !WILDCARD.matcher(pattern.toString()).find() || Files.exists(pattern)) {
            return List.of(pattern);
        }
        List<Path> found = new ArrayList<>();
        for (Path directory : expand(parent)) {
            // An inaccessible directory must fail the start: its files may set a password.
            if (!Files.notExists(directory) && !Files.isRegularFile(directory)) {
                try (Stream<Path> entries = Files.list(directory)) {
                    entries.filter(entry -> nameMatches(pattern, entry))
                            .sorted()
                            .forEach(found::add);
                }
            }
        }
        return List.copyOf(found);
    }

    private static boolean nameMatches(Path pattern, Path entry) {
        String glob = String.valueOf(pattern.getFileName()).replace("[!", "[^");
        String name = String.valueOf(entry.getFileName());
        boolean isHidden = name.startsWith(".") && !glob.startsWith(".");
        return !isHidden && GlobPattern.matches(LosslessUtf8.encode(glob), LosslessUtf8.encode(name));
    }
}
