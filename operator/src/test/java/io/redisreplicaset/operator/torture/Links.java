package io.redisreplicaset.operator.torture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Partitions the processes of one set with nftables, separately for each direction. All of them use the loopback
/// address of a private network namespace.
///
/// Each process runs under its own group id. A connection's first packet identifies the initiator by group id and the
/// listener by port, and both are stored in the conntrack mark. The mark and the conntrack direction then identify the
/// sender of every later packet. Clients run under none of these groups, and are never partitioned.
final class Links {
    /// The index of the coordinator, which has no port in these rules.
    static final int COORDINATOR = 0;

    private final String table;
    private final int firstGroup;
    private final List<List<Integer>> ports;
    private final Map<Cut, Integer> cuts = new HashMap<>();

    /// Drops packets in one direction. Each end is [#COORDINATOR] or a node's ordinal plus one.
    record Cut(int from, int to) {}

    /// @param firstGroup the coordinator's group id; the nodes have the following ids
    /// @param ports the listening ports of each node, by ordinal
    Links(String table, int firstGroup, List<List<Integer>> ports) {
        this.table = table;
        this.firstGroup = firstGroup;
        this.ports = List.copyOf(ports);
    }

    void open() throws IOException {
        List<String> rules = new ArrayList<>();
        for (int caller = 0; caller <= ports.size(); caller++) {
            for (int called = 1; called <= ports.size(); called++) {
                rules.add("    meta skgid " + (firstGroup + caller) + " tcp dport { "
                        + ports.get(called - 1).stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + " } ct mark set " + mark(caller, called));
            }
        }
        nft("""
                table ip %s {
                  set asks { type mark; }
                  set answers { type mark; }
                  chain marks { type filter hook output priority mangle;
                    ct state != new return
                %s
                  }
                  chain cuts { type filter hook input priority filter;
                    ct direction original ct mark @asks drop
                    ct direction reply ct mark @answers drop
                  }
                }
                """.formatted(table, String.join("\n", rules)));
    }

    /// The conntrack mark of a connection. It includes the group id, so that marks differ between sets.
    private int mark(int caller, int called) {
        return (firstGroup << 8) + caller * 16 + called;
    }

    /// Adds partitions. They are reference-counted, so a link works again only when all of them are healed.
    synchronized void cut(List<Cut> added) throws IOException {
        added.forEach(cut -> cuts.merge(cut, 1, Integer::sum));
        apply();
    }

    synchronized void heal(List<Cut> healed) throws IOException {
        healed.forEach(cut -> cuts.computeIfPresent(cut, (_, times) -> times == 1 ? null : times - 1));
        apply();
    }

    private void apply() throws IOException {
        StringBuilder commands = new StringBuilder();
        for (String set : List.of("asks", "answers")) {
            commands.append("flush set ip ")
                    .append(table)
                    .append(' ')
                    .append(set)
                    .append('\n');
        }
        for (Cut cut : cuts.keySet()) {
            if (cut.to() != COORDINATOR) {
                add(commands, "asks", mark(cut.from(), cut.to()));
            }
            if (cut.from() != COORDINATOR) {
                add(commands, "answers", mark(cut.to(), cut.from()));
            }
        }
        nft(commands.toString());
    }

    private void add(StringBuilder commands, String set, int mark) {
        commands.append("add element ip ").append(table).append(' ').append(set);
        commands.append(" { ").append(mark).append(" }\n");
    }

    void close() throws IOException {
        nft("delete table ip " + table + "\n");
    }

    private static void nft(String commands) throws IOException {
        Shell.runWithInput(commands, "nft", "-f", "-");
    }
}
