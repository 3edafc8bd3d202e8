package io.redisreplicaset.datanode.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the settings from the config file and the command line. If a directive is repeated, its last value wins.
/// Repeated `save` and `client-output-buffer-limit` lines are combined instead.
public final class SettingsBuilder {
    private static final String RENAME = "rename-command";
    private static final String NO_MODULES =
            "modules are not supported. Remove this line: JSON and Bloom filters are built in";

    private final Settings settings = new Settings();
    private final Map<Directive<?>, List<String>> gathered = new HashMap<>();
    private final List<ConfigText.Line> users = new ArrayList<>();
    private final List<ConfigText.Line> sentinelLines = new ArrayList<>();
    private final Map<String, String> renamedCommands = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /// Applies one configuration line.
    ///
    /// @throws ConfigException the line is invalid; the message gives its location, its text and the reason
    public void add(ConfigText.Line line) throws ConfigException {
        if (line.isUser() && !line.arguments().isEmpty()) {
            users.add(line);
            return;
        }
        if (line.isOfSentinel()) {
            sentinelLines.add(line);
            return;
        }
        if (line.name().equalsIgnoreCase(RENAME)) {
            rename(line);
            return;
        }
        Directive<?> directive = Directives.find(line.name());
        if (directive == null) {
            boolean isModule = line.name().equalsIgnoreCase("loadmodule");
            throw new ConfigException(line.location() + ": " + (isModule ? NO_MODULES : "unknown directive"));
        }
        try {
            List<String> words = line.arguments();
            if (directive.equals(Directives.SAVE) || directive.equals(Directives.OUTPUT_LIMITS)) {
                words = gather(directive, words);
            }
            settings.apply(settings.check(directive, words));
        } catch (ConfigException refused) {
            String place = directive.isSecret() ? line.redactedLocation() : line.location();
            throw new ConfigException(place + ": " + refused.getMessage());
        }
        if (!directive.hasEffect() && !settings.isDefault(directive)) {
            warnings.add("'" + directive.name() + "' is read, but has no effect in this release");
        }
    }

    private void rename(ConfigText.Line line) throws ConfigException {
        if (line.arguments().size() != 2) {
            throw new ConfigException(line.location() + ": wrong number of arguments");
        }
        renamedCommands.put(
                line.arguments().getFirst().toLowerCase(Locale.ROOT),
                line.arguments().getLast().toLowerCase(Locale.ROOT));
    }

    private List<String> gather(Directive<?> directive, List<String> words) {
        List<String> all = gathered.computeIfAbsent(directive, d -> new ArrayList<>());
        if (words.stream().allMatch(String::isEmpty)) {
            // An empty value, as in `save ""`, discards all earlier lines for this directive.
            all.clear();
        } else {
            all.addAll(words);
        }
        return List.copyOf(all);
    }

    public Settings settings() {
        return settings;
    }

    /// The configuration's `user` lines, which define ACL users. Their rules are left for the ACL code to parse.
    public List<ConfigText.Line> users() {
        return List.copyOf(users);
    }

    /// The configuration's `sentinel …` lines. They are left for the Sentinel code to parse.
    public List<ConfigText.Line> sentinelLines() {
        return List.copyOf(sentinelLines);
    }

    /// Maps each `rename-command` name to its new name, in lower case; an empty name disables the command. It is not a
    /// directive, so that CONFIG GET cannot reveal it.
    public Map<String, String> renamedCommands() {
        return Collections.unmodifiableMap(renamedCommands);
    }

    /// Warnings about the settings, for the caller to log.
    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
