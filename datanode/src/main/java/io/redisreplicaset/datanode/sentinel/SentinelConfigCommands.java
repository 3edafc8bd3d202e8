package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The SENTINEL subcommands that change options. Each request applies all its changes or none.
final class SentinelConfigCommands {
    private static final String AFTER_ELECTION = "crash-after-election";
    private static final String AFTER_PROMOTION = "crash-after-promotion";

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
        if (words.getFirst().equalsIgnoreCase("set") && words.size() == 3) {
            return configure(words.get(1), words.get(2));
        }
        if (!words.getFirst().equalsIgnoreCase("get") || words.size() != 2) {
            throw new SentinelException("ERR SENTINEL CONFIG takes GET <pattern>, or SET <option> <value>");
        }
        Fields fields = new Fields();
        String pattern = Ascii.lowerCase(words.get(1));
        for (Option option : Option.values()) {
            if (option.scope == Option.Scope.SENTINEL && Fields.matches(pattern, option.word())) {
                fields.add(option.word(), self.options.text(option));
            }
        }
        return fields.reply();
    }

    private RespValue configure(String name, String value) {
        Option option = Option.named(name)
                .filter(known -> known.scope == Option.Scope.SENTINEL)
                .orElseThrow(() -> new SentinelException("ERR Invalid argument '" + name + "' to SENTINEL CONFIG SET"));
        if (!option.accepts(value, self.disk)) {
            throw new SentinelException("ERR Invalid value '" + value + "' to SENTINEL CONFIG SET '" + name + "'");
        }
        if (option == Option.RESOLVE_HOSTNAMES && value.equalsIgnoreCase("no")) {
            self.groups.values().forEach(this::requireIpAddress);
        }
        self.options.set(option, value);
        if (option.kind == Option.Kind.LOGIN) {
            self.peerPingMonitors.values().forEach(pingMonitor -> pingMonitor.link.close());
        }
        return self.saveAndConfirm();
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
