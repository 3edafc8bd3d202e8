package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.config.ConfigErrors;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads and rewrites the `sentinel` directives in `sentinel.conf`, which hold user settings and discovered state.
public final class SentinelFile {
    static final String RENAME = "rename-command";
    private static final String MONITOR = "monitor";

    private SentinelFile() {}

    /// Loads the `sentinel` lines of the config file. Whatever their order in the file, global options are applied
    /// first, then `sentinel monitor` lines, then each master's options.
    static void load(SentinelContext self, List<ConfigText.Line> lines) throws ConfigException {
        ConfigErrors errors = new ConfigErrors();
        for (ConfigText.Line line : lines.stream()
                .sorted(Comparator.comparingInt(SentinelFile::pass))
                .toList()) {
            String name = keyword(line.arguments());
            try {
                apply(self, name, line.arguments().stream().skip(1).toList());
            } catch (SentinelException refused) {
                // Do not echo the line: a malformed one may contain a password in any position.
                errors.add(line.source() + (line.number() > 0 ? " line " + line.number() : "") + ": 'sentinel " + name
                        + " ...': " + refused.reply().asText().replaceFirst("^ERR ", ""));
            }
        }
        errors.throwIfAny();
    }

    private static int pass(ConfigText.Line line) {
        if (keyword(line.arguments()).equals(MONITOR)) {
            return 1;
        }
        return line.arguments().size() <= 2 ? 0 : 2;
    }

    private static String keyword(List<String> words) {
        String word = words.isEmpty() ? "" : words.getFirst().toLowerCase(Locale.ROOT);
        return switch (word) {
            case "known-slave" -> "known-replica";
            case "primary-reboot-down-after-period" -> Option.MASTER_REBOOT_DOWN_AFTER_PERIOD.word();
            default -> word;
        };
    }

    private static void apply(SentinelContext self, String name, List<String> words) {
        switch (name) {
            case "myid" -> self.id = id(exactly(1, words).getFirst());
            case "current-epoch" -> epoch(self, exactly(1, words).getFirst());
            case MONITOR ->
                MonitoredMaster.monitor(
                        self,
                        exactly(4, words),
                        address -> address.isNumeric() || self.options.isOn(Option.RESOLVE_HOSTNAMES));
            case "config-epoch" -> group(self, 2, words).configEpoch = epoch(self, words.get(1));
            case "leader-epoch" ->
                group(self, 2, words).agreement.vote = new Vote(Vote.NO_LEADER, epoch(self, words.get(1)));
            case "known-replica" -> group(self, 3, words).addReplica(address(words));
            case "known-sentinel" -> addPeer(self, words);
            case RENAME -> group(self, 3, words).rename(words.get(1), words.get(2));
            default ->
                set(self, Option.named(name).orElseThrow(() -> new SentinelException("ERR unknown directive")), words);
        }
    }

    private static void set(SentinelContext self, Option option, List<String> words) {
        boolean isOfMaster = option.scope == Option.Scope.MASTER;
        String value = exactly(isOfMaster ? 2 : 1, words).getLast();
        if (!option.accepts(value, self.disk)) {
            throw new SentinelException("ERR expected " + option.wanted() + ", got '" + value + "'");
        }
        (isOfMaster ? self.group(words.getFirst()).options : self.options).set(option, value);
    }

    /// Loads a `known-sentinel` line. Skips entries without an id or with port 0, which old Redis versions wrote;
    /// hello messages rediscover those peers.
    private static void addPeer(SentinelContext self, List<String> words) {
        if (words.size() == 3 || exactly(4, words).get(2).equals("0")) {
            return;
        }
        MonitoredMaster group = self.group(words.getFirst());
        Address address = address(words);
        String id = id(words.get(3));
        boolean isKnown =
                id.equals(self.id) || group.peers.stream().anyMatch(peer -> peer.id.equals(id) || peer.isAt(address));
        if (!isKnown && group.peers.size() < MonitoredMaster.MAX_PEERS) {
            group.peers.add(new Peer(group, address, id));
        }
    }

    private static List<String> exactly(int count, List<String> words) {
        if (words.size() != count) {
            throw new SentinelException("ERR expected " + count + " arguments, got " + words.size());
        }
        return words;
    }

    private static MonitoredMaster group(SentinelContext self, int count, List<String> words) {
        return self.group(exactly(count, words).getFirst());
    }

    private static Address address(List<String> words) {
        return Address.parse(words.get(1), words.get(2))
                .orElseThrow(() -> new SentinelException("ERR expected a host and a port"));
    }

    private static String id(String word) {
        if (!Hello.isId(word)) {
            throw new SentinelException("ERR expected an id of 40 letters and digits, got '" + word + "'");
        }
        return word;
    }

    /// Parses an epoch and raises the current epoch to at least that value.
    private static long epoch(SentinelContext self, String word) {
        long epoch = Fields.natural(word);
        if (epoch < 0 || epoch > SentinelContext.LAST_EPOCH) {
            throw new SentinelException(
                    "ERR expected an epoch from 0 to " + SentinelContext.LAST_EPOCH + ", got '" + word + "'");
        }
        self.epoch = Math.max(self.epoch, epoch);
        return epoch;
    }

    static List<List<String>> linesOf(SentinelContext self) {
        List<List<String>> lines = new ArrayList<>();
        lines.add(line("myid", self.id));
        lines.add(line("current-epoch", self.epoch));
        self.options.given().forEach((option, value) -> lines.add(line(option.word(), value)));
        self.groups.values().forEach(group -> addLines(lines, group));
        return lines;
    }

    private static void addLines(List<List<String>> lines, MonitoredMaster group) {
        Server master = group.servingMaster();
        Address address = kept(master);
        lines.add(line(MONITOR, group.name, address.host(), address.port(), group.quorum()));
        group.options.given().forEach((option, value) -> {
            if (option != Option.QUORUM) {
                lines.add(line(option.word(), group.name, value));
            }
        });
        group.renamedCommands.forEach(
                (command, remoteName) -> lines.add(line(RENAME, group.name, command, remoteName)));
        lines.add(line("config-epoch", group.name, group.configEpoch));
        lines.add(line("leader-epoch", group.name, group.agreement.vote.epoch()));
        group.servers()
                .filter(server -> !server.equals(master))
                .map(SentinelFile::kept)
                .forEach(replica -> lines.add(line("known-replica", group.name, replica.host(), replica.port())));
        for (Peer peer : group.peers) {
            lines.add(line("known-sentinel", group.name, kept(peer).host(), peer.address.port(), peer.id));
        }
    }

    /// The address to save. Keeps a hostname only if `resolve-hostnames` is on, so that the next startup accepts it.
    private static Address kept(Instance instance) {
        SentinelContext self = instance.self;
        return self.options.isOn(Option.RESOLVE_HOSTNAMES) ? instance.address : self.names.resolved(instance.address);
    }

    private static List<String> line(Object... words) {
        return Stream.of(words).map(String::valueOf).toList();
    }

    /// Returns the config file's lines with the `sentinel` directives updated. Existing directives are replaced in
    /// place, so the user's comments stay next to them. New directives are appended. Unparsable lines are kept, so
    /// that the next startup reports them.
    ///
    /// @param wanted the new directives, in the format of [SentinelDisk#save]
    public static List<String> rewrite(List<String> old, List<List<String>> wanted) {
        Map<String, Deque<String>> bySubject = new LinkedHashMap<>();
        for (List<String> words : wanted) {
            bySubject
                    .computeIfAbsent(subject(words), _ -> new ArrayDeque<>())
                    .add(words.stream().map(ConfigText::quoted).collect(Collectors.joining(" ", "sentinel ", "")));
        }
        List<String> lines = new ArrayList<>();
        for (String text : old) {
            Optional<ConfigText.Line> parsed = ConfigText.setting(text).filter(ConfigText.Line::isOfSentinel);
            if (parsed.isEmpty()) {
                lines.add(text);
                continue;
            }
            Deque<String> successors = bySubject.get(subject(parsed.get().arguments()));
            if (successors != null && !successors.isEmpty()) {
                lines.add(successors.removeFirst());
            }
        }
        bySubject.values().forEach(lines::addAll);
        return lines;
    }

    private static String subject(List<String> words) {
        return words.size() > 2 ? keyword(words) + " " + words.get(1) : keyword(words);
    }
}
