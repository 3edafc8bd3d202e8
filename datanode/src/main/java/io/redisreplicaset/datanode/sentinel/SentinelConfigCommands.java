package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The SENTINEL subcommands that change options. Each request applies all its changes or none.
final class SentinelConfigCommands {
    private static final String AFTER_ELECTION = "crash-after-election";
    private static final String AFTER_PROMOTION = "crash-after-promotion";

    /// Not an [Option], because the file has it as a server directive instead of a `sentinel` line.
    private static final String LOG_LEVEL = Directives.LOG_LEVEL.name();

    private final SentinelContext self;

    SentinelConfigCommands(SentinelContext self) {
        this.self = self;
    }

    RespValue set(MonitoredMaster group, List<String> words) {
        List<Runnable> changes = new ArrayList<>();
        for (int at = 0; at < words.size(); ) {
            String name = words.get(at);
            Optional<Option> option = Option.named(name).filter(known -> known.scope == Option.Scope.MASTER);
            if (name.equalsIgnoreCase(SentinelFile.RENAME) && at + 2 < words.size()) {
                changes.add(renaming(group, words.get(at + 1), words.get(at + 2)));
                at += 3;
            } else if (option.isPresent() && at + 1 < words.size()) {
                changes.add(change(group, option.get(), words.get(at + 1)));
                at += 2;
            } else {
                throw new SentinelException(
                        "ERR Unknown option or number of arguments for SENTINEL SET '" + name + "'");
            }
        }
        changes.forEach(Runnable::run);
        return self.saveAndConfirm();
    }

    private static Runnable renaming(MonitoredMaster group, String command, String remoteName) {
        if (command.isEmpty() || remoteName.isEmpty()) {
            throw invalid("", "SET", SentinelFile.RENAME);
        }
        return () -> {
            group.rename(command, remoteName);
            group.warn("+set", group.master.label() + " " + SentinelFile.RENAME + " " + command + " " + remoteName);
        };
    }

    private Runnable change(MonitoredMaster group, Option option, String value) {
        if (option.kind == Option.Kind.SCRIPT && self.options.isOn(Option.DENY_SCRIPTS_RECONFIG)) {
            throw new SentinelException("ERR Reconfiguration of scripts path is denied: the file has no"
                    + " 'sentinel deny-scripts-reconfig no'");
        }
        if (!option.accepts(value, self.disk)) {
            String script = option == Option.NOTIFICATION_SCRIPT ? "Notification" : "Client reconfiguration";
            throw option.kind == Option.Kind.SCRIPT
                    ? new SentinelException("ERR " + script + " script seems non existing or non executable")
                    : invalid(value, "SET", option.word());
        }
        return () -> {
            group.options.set(option, value);
            if (option.kind == Option.Kind.LOGIN) {
                group.servers().forEach(Server::release);
            }
            String shown = option == Option.AUTH_PASS ? "******" : value;
            group.warn("+set", group.master.label() + " " + option.word() + " " + shown);
        };
    }

    private static SentinelException invalid(String value, String subcommand, String name) {
        return new SentinelException(
                "ERR Invalid argument '" + value + "' for SENTINEL " + subcommand + " '" + name + "'");
    }

    RespValue config(List<String> words) {
        List<String> arguments = words.subList(1, words.size());
        if (words.getFirst().equalsIgnoreCase("get")) {
            return configGet(arguments);
        }
        if (words.getFirst().equalsIgnoreCase("set") && arguments.size() >= 2) {
            return configSet(arguments);
        }
        throw new SentinelException("ERR SENTINEL CONFIG takes " + Subcommand.CONFIG.usage());
    }

    /// The current value of each option of SENTINEL CONFIG, by name.
    private Map<String, String> globalOptions() {
        Fields all = new Fields();
        Stream.of(Option.values())
                .filter(option -> option.scope == Option.Scope.SENTINEL)
                .forEach(option -> all.add(option.word(), self.options.text(option)));
        return all.add(LOG_LEVEL, self.disk.logLevel()).asMap();
    }

    private RespValue configGet(List<String> patterns) {
        Map<String, String> options = globalOptions();
        Fields matching = new Fields();
        for (String pattern : patterns) {
            options.forEach((name, value) -> {
                if (Fields.matches(Ascii.lowerCase(pattern), name)) {
                    matching.add(name, value);
                }
            });
        }
        return matching.reply();
    }

    private RespValue configSet(List<String> words) {
        Set<String> known = globalOptions().keySet();
        Set<String> seen = new HashSet<>();
        List<Runnable> changes = new ArrayList<>();
        for (int at = 0; at < words.size(); at += 2) {
            String name = words.get(at);
            if (!known.contains(Ascii.lowerCase(name))) {
                throw new SentinelException("ERR Invalid argument '" + name + "' to SENTINEL CONFIG SET");
            }
            if (!seen.add(Ascii.lowerCase(name))) {
                throw new SentinelException("ERR Duplicate argument '" + name + "' to SENTINEL CONFIG SET");
            }
            if (at + 1 == words.size()) {
                throw new SentinelException("ERR Missing argument '" + name + "' value");
            }
            String value = words.get(at + 1);
            changes.add(name.equalsIgnoreCase(LOG_LEVEL) ? logLevelChange(name, value) : globalChange(name, value));
        }
        changes.forEach(Runnable::run);
        return self.saveAndConfirm();
    }

    private Runnable logLevelChange(String name, String value) {
        if (!Directives.LOG_LEVEL.accepts(value)) {
            throw invalidValue(name, value);
        }
        return () -> self.disk.logLevel(value);
    }

    private Runnable globalChange(String name, String value) {
        Option option = Option.named(name).orElseThrow();
        if (!option.accepts(value, self.disk)) {
            throw invalidValue(name, value);
        }
        if (option == Option.RESOLVE_HOSTNAMES && value.equalsIgnoreCase("no")) {
            self.groups.values().forEach(this::requireIpAddress);
        }
        return () -> {
            self.options.set(option, value);
            if (option.kind == Option.Kind.LOGIN) {
                self.peerPingMonitors.values().forEach(pingMonitor -> pingMonitor.link.close());
            }
        };
    }

    private static SentinelException invalidValue(String name, String value) {
        return new SentinelException("ERR Invalid value '" + value + "' to SENTINEL CONFIG SET '" + name + "'");
    }

    /// Rejects turning `resolve-hostnames` off while a master is known only by hostname, because the next startup
    /// would reject the saved config file.
    private void requireIpAddress(MonitoredMaster group) {
        Address address = self.names.resolved(group.servingMaster().address);
        if (!address.isNumeric()) {
            throw new SentinelException("ERR resolve-hostnames can't be turned off while no IP address is known for '"
                    + address.host() + "', the master of " + group.name);
        }
    }

    RespValue debug(List<String> words) {
        if (words.isEmpty()) {
            Fields fields = new Fields();
            Stream.of(SentinelTimer.values()).forEach(period -> fields.add(period.word(), self.millis(period)));
            return fields.reply();
        }
        Map<SentinelTimer, Long> changes = new EnumMap<>(SentinelTimer.class);
        for (int at = 0; at < words.size(); at += 2) {
            String name = words.get(at);
            Optional<SentinelTimer> period = Stream.of(SentinelTimer.values())
                    .filter(known -> known.word().equalsIgnoreCase(name))
                    .findFirst();
            if (period.isEmpty() || at + 1 == words.size()) {
                throw new SentinelException(
                        "ERR Unknown option or number of arguments for SENTINEL DEBUG '" + name + "'");
            }
            long millis = Fields.natural(words.get(at + 1));
            if (millis < 1 || millis > SentinelTimer.LONGEST_MILLIS) {
                throw invalid(words.get(at + 1), "DEBUG", name);
            }
            changes.put(period.get(), millis);
        }
        self.periods.putAll(changes);
        return Fields.OK;
    }

    /// Handles SENTINEL SIMULATE-FAILURE, which makes this Sentinel crash during a failover. Every request, even
    /// HELP, replaces the crash flags set earlier.
    RespValue simulateFailure(List<String> words) {
        List<String> wanted = words.stream().map(Ascii::lowerCase).toList();
        if (!List.of(AFTER_ELECTION, AFTER_PROMOTION, "help").containsAll(wanted)) {
            throw new SentinelException("ERR Unknown failure simulation specified");
        }
        self.crashesAfterElection = wanted.contains(AFTER_ELECTION);
        self.crashesAfterPromotion = wanted.contains(AFTER_PROMOTION);
        return wanted.contains("help")
                ? Fields.array(Fields.bulk(AFTER_ELECTION), Fields.bulk(AFTER_PROMOTION))
                : Fields.OK;
    }
}
