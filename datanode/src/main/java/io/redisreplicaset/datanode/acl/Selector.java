package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An ACL selector: a set of allowed commands, keys and channels. A single selector must allow the whole request.
public final class Selector {
    private record KeyGrant(Glob glob, KeyAccess access) {}

    private final KnownCommands known;
    private final CommandGrants commands;
    private final Map<String, KeyGrant> keys = new LinkedHashMap<>();
    private final Map<String, Glob> channels = new LinkedHashMap<>();
    private boolean allowsAllKeys;
    private boolean allowsAllChannels;

    Selector(KnownCommands known, boolean allowsAllChannels) {
        this.known = known;
        this.commands = new CommandGrants(known);
        this.allowsAllChannels = allowsAllChannels;
    }

    Selector(Selector other) {
        known = other.known;
        commands = new CommandGrants(other.commands);
        keys.putAll(other.keys);
        channels.putAll(other.channels);
        allowsAllKeys = other.allowsAllKeys;
        allowsAllChannels = other.allowsAllChannels;
    }

    /// Parses a selector from its ACL rules.
    ///
    /// @param text the rules between the parentheses
    static Selector of(KnownCommands known, String text, boolean allowsAllChannels) throws RuleException {
        Selector selector = new Selector(known, allowsAllChannels);
        byte[] bytes = RuleText.bytes(text);
        List<byte[]> words;
        try {
            words = QuotedWords.split(bytes, 0, bytes.length);
        } catch (IllegalArgumentException unbalanced) {
            throw RuleException.syntax();
        }
        for (byte[] word : words) {
            selector.apply(RuleText.of(word));
        }
        return selector;
    }

    // ---- Applying key, channel and command rules

    /// Applies one ACL rule to this selector.
    ///
    /// @throws RuleException if the rule is invalid; the selector is then unchanged
    void apply(String rule) throws RuleException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "allkeys", "~*" -> keys(true);
            case "resetkeys" -> keys(false);
            case "allchannels", "&*" -> channels(true);
            case "resetchannels" -> channels(false);
            case "allcommands", "+@all" -> commands.allCommands(true);
            case "nocommands", "-@all" -> commands.allCommands(false);
            case "alldbs" -> {} // Valkey's rule for what every user may do here
            case "resetdbs" -> throw RuleException.databaseLimit();
            case String lower when lower.startsWith("db=") -> throw RuleException.databaseLimit();
            default -> applyPrefixed(rule);
        }
    }

    private void keys(boolean all) {
        allowsAllKeys = all;
        keys.clear();
    }

    private void channels(boolean all) {
        allowsAllChannels = all;
        channels.clear();
    }

    private void applyPrefixed(String rule) throws RuleException {
        switch (rule.isEmpty() ? ' ' : rule.charAt(0)) {
            case '~' -> addKeys(KeyAccess.READ_AND_WRITE, rule.substring(1));
            case '%' -> addKeys(rule);
            case '&' -> addChannels(rule.substring(1));
            case '+' -> applyToCommands(rule.substring(1), true);
            case '-' -> applyToCommands(rule.substring(1), false);
            default -> throw RuleException.syntax();
        }
    }

    /// Applies a rule of the form `%R~pattern`, `%W~pattern` or `%RW~pattern`. Without `~`, the pattern is empty.
    private void addKeys(String rule) throws RuleException {
        String[] parts = rule.substring(1).split("~", 2);
        String letters = parts[0].toUpperCase(Locale.ROOT);
        KeyAccess access = switch (letters) {
            case "R" -> KeyAccess.READ;
            case "W" -> KeyAccess.WRITE;
            case "RW", "WR" -> KeyAccess.READ_AND_WRITE;
            default -> {
                requireNotAllKeys();
                throw RuleException.syntax();
            }
        };
        addKeys(access, parts.length == 2 ? parts[1] : "");
    }

    private void addKeys(KeyAccess access, String pattern) throws RuleException {
        requireNotAllKeys();
        KeyGrant grant = new KeyGrant(new Glob(pattern), access);
        keys.merge(
                pattern,
                grant,
                (before, same) -> new KeyGrant(same.glob(), before.access().and(same.access())));
    }

    private void requireNotAllKeys() throws RuleException {
        if (allowsAllKeys) {
            throw new RuleException("Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does"
                    + " not have any effect. Try 'resetkeys' to start with an empty list of patterns");
        }
    }

    private void addChannels(String pattern) throws RuleException {
        if (allowsAllChannels) {
            throw new RuleException("Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and"
                    + " does not have any effect. Try 'resetchannels' to start with an empty list of channels");
        }
        channels.putIfAbsent(pattern, new Glob(pattern));
    }

    private void applyToCommands(String name, boolean value) throws RuleException {
        Category category = name.startsWith("@") ? Category.named(name.substring(1)) : null;
        KnownCommand command = known.named(name);
        int bar = name.lastIndexOf('|');
        if (category != null) {
            commands.category(category, value);
        } else if (command != null) {
            commands.command(command, value);
        } else if (OtherVersionNames.contains(name)) {
            commands.absent(Ascii.lowerCase(name), value);
        } else if (value && bar >= 0) {
            addFirstArgument(name.substring(0, bar), name.substring(bar + 1));
        } else {
            throw RuleException.unknownName();
        }
    }

    private void addFirstArgument(String name, String word) throws RuleException {
        KnownCommand command = known.named(name);
        if (command == null) {
            throw RuleException.unknownName();
        }
        if (name.indexOf('|') >= 0) {
            throw new RuleException("Allowing first-arg of a subcommand is not supported");
        }
        if (word.isEmpty() || RuleText.hasWhitespace(word)) {
            throw RuleException.syntax();
        }
        if (known.withSubcommands(command).cardinality() > 1) {
            throw RuleException.unknownName();
        }
        commands.firstArgument(command, word);
    }

    // ---- Checking a request's command, keys and channels

    boolean allowsAll() {
        return allowsAllKeys && allowsAllChannels && commands.hasAll();
    }

    /// Returns why this selector denies the request, or null if the request is allowed.
    @Nullable
    Denial denial(KnownCommand command, Request request, List<NamedKey> named) {
        if (!commands.allow(command, request)) {
            return new Denial(Denial.Reason.COMMAND, 0);
        }
        for (int i = 0; i < named.size() && !allowsAllKeys; i++) {
            if (!allowsKey(request, named.get(i))) {
                return new Denial(Denial.Reason.KEY, named.get(i).at());
            }
        }
        int end = command.channels().end(request.count());
        for (int i = 1; i < end && !allowsAllChannels; i++) {
            if (!allowsChannel(request.bytes(i), command.channels() == Channels.PATTERNS)) {
                return new Denial(Denial.Reason.CHANNEL, i);
            }
        }
        return null;
    }

    private boolean allowsKey(Request request, NamedKey key) {
        for (KeyGrant grant : keys.values()) {
            if (grant.access().includes(key.access()) && grant.glob().matches(request, key.at())) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether this selector allows the channel.
    ///
    /// @param isPattern whether `name` is a pattern, which must literally equal an allowed one
    boolean allowsChannel(byte[] name, boolean isPattern) {
        return allowsAllChannels
                || (isPattern
                        ? channels.containsKey(RuleText.of(name))
                        : channels.values().stream().anyMatch(glob -> glob.matches(name)));
    }

    /// Whether this ACL selector allows reading all keys, as `~*` and `%R~*` do.
    boolean readsEveryKey() {
        KeyGrant all = keys.get("*");
        return allowsAllKeys || (all != null && all.access().includes(KeyAccess.READ));
    }

    boolean allowsAllChannels() {
        return allowsAllChannels;
    }

    Set<String> channels() {
        return Collections.unmodifiableSet(channels.keySet());
    }

    // ---- Reporting the selector's rules and their heap use

    long heapBytes() {
        return RuleCost.SELECTOR_BYTES
                + RuleCost.of(keys.keySet())
                + RuleCost.of(channels.keySet())
                + commands.heapBytes();
    }

    public String commandRules() {
        return commands.rules();
    }

    public String keyRules() {
        return allowsAllKeys
                ? "~*"
                : keys.values().stream()
                        .map(grant -> grant.access().rulePrefix() + grant.glob().text())
                        .collect(Collectors.joining(" "));
    }

    public String channelRules() {
        return allowsAllChannels
                ? "&*"
                : channels.keySet().stream().map(pattern -> "&" + pattern).collect(Collectors.joining(" "));
    }

    /// Formats the ACL rules that would recreate this selector from scratch.
    String rules() {
        String ofKeys = keyRules();
        String ofChannels = channelRules();
        return (ofKeys.isEmpty() ? "" : ofKeys + " ")
                + (allowsAllChannels ? "" : "resetchannels ")
                + (ofChannels.isEmpty() ? "" : ofChannels + " ")
                + commandRules();
    }

    /// This selector's part of [Rules#fingerprint].
    String fingerprint() {
        String[] patterns = (keyRules() + " " + channelRules()).split(" ", -1);
        Arrays.sort(patterns);
        return commands.fingerprint() + Arrays.toString(patterns);
    }
}
