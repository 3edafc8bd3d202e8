package io.redisreplicaset.datanode.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Puts the settings of a file and of the command line together. Later lines win, but for `save` and
/// `client-output-buffer-limit`, which are given over several lines.
public final class SettingsBuilder {
    private static final String RENAME = "rename-command";

    private final Settings settings = new Settings();
    private final Map<Directive<?>, List<String>> gathered = new HashMap<>();
    private final List<ConfigText.Line> users = new ArrayList<>();
    private final List<ConfigText.Line> sentinelLines = new ArrayList<>();
    private final Map<String, String> renamedCommands = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /// @throws ConfigException names the line, what was wanted and what was found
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
            throw new ConfigException(
                    line.place() + (isModule ? ": this node loads no modules" : ": unknown directive"));
        }
        try {
            List<String> words = line.arguments();
            if (directive.equals(Directives.SAVE) || directive.equals(Directives.OUTPUT_LIMITS)) {
                words = gather(directive, words);
            }
            settings.apply(settings.check(directive, words));
        } catch (ConfigException refused) {
            String place = directive.isSecret() ? line.placeOfSecret() : line.place();
            throw new ConfigException(place + ": " + refused.getMessage());
        }
        if (!directive.hasEffect() && !settings.isDefault(directive)) {
            warnings.add("'" + directive.name() + "' is read, but has no effect in this release");
        }
    }

    private void rename(ConfigText.Line line) throws ConfigException {
        if (line.arguments().size() != 2) {
            throw new ConfigException(line.place() + ": wrong number of arguments");
        }
        renamedCommands.put(
                line.arguments().getFirst().toLowerCase(Locale.ROOT),
                line.arguments().getLast().toLowerCase(Locale.ROOT));
    }

    private List<String> gather(Directive<?> directive, List<String> words) {
        List<String> all = gathered.computeIfAbsent(directive, d -> new ArrayList<>());
        if (words.stream().allMatch(String::isEmpty)) {
            // `save ""` takes back all that came before.
            all.clear();
        } else {
            all.addAll(words);
        }
        return List.copyOf(all);
    }

    public Settings settings() {
        return settings;
    }

    /// The lines that describe users: no directives, since what they mean is not known here.
    public List<ConfigText.Line> users() {
        return List.copyOf(users);
    }

    /// The lines that begin with `sentinel`, which a Sentinel reads itself.
    public List<ConfigText.Line> sentinelLines() {
        return List.copyOf(sentinelLines);
    }

    /// What `rename-command` gives to commands, in lower case: another name, or an empty one for none. It is no
    /// directive, since clients are not to be told.
    public Map<String, String> renamedCommands() {
        return Collections.unmodifiableMap(renamedCommands);
    }

    /// What the log should say about the settings.
    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
