package io.redisreplicaset.datanode.command.family.keys;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.AccessClock;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.util.function.ToLongFunction;

/// The OBJECT command: a key's encoding, reference count and LRU/LFU data.
final class ObjectCommands {
    /// Redis keeps one shared object for each integer below this value. OBJECT REFCOUNT returns INT_MAX for them.
    private static final int SHARED_NUMBERS = 10_000;

    private static final String ON_SWITCHING =
            " Please note that when switching between policies at runtime LRU and LFU data will take some time to"
                    + " adjust.";

    private ObjectCommands() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.GENERIC,
                        "object",
                        -2,
                        "2.2.3",
                        "Inspects how a key's value is stored and accessed.")
                .sub(
                        named("encoding", 3, "2.2.3", "Returns the in-memory encoding of a key's value.")
                                .arguments("key")
                                .help("<key>")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(READONLY)
                                .key(2, KeyUse.INSPECTS),
                        ObjectCommands::encoding)
                .sub(
                        named("freq", 3, "4.0.0", "Returns a key's access frequency; requires an LFU eviction policy.")
                                .arguments("key")
                                .help("<key>")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(READONLY)
                                .key(2, KeyUse.INSPECTS),
                        ObjectCommands::frequency)
                .sub(
                        named(
                                        "idletime",
                                        3,
                                        "2.2.3",
                                        "Returns the seconds since a key was accessed; requires a non-LFU eviction policy.")
                                .arguments("key")
                                .help("<key>")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(READONLY)
                                .key(2, KeyUse.INSPECTS),
                        ObjectCommands::idleTime)
                .sub(
                        named(
                                        "refcount",
                                        3,
                                        "2.2.3",
                                        "Returns the reference count that Redis would report for a key's value.")
                                .arguments("key")
                                .help("<key>")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(READONLY)
                                .key(2, KeyUse.INSPECTS),
                        ObjectCommands::references)
                .sub(HelpText.since("6.2.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static void number(Invocation in, ToLongFunction<StoredKey> fact) {
        StoredKey key = in.lookupNoStats(2);
        if (key == null) {
            in.reply().nil();
        } else {
            in.reply().integer(fact.applyAsLong(key));
        }
    }

    private static void encoding(Invocation in) {
        StoredKey key = in.lookupNoStats(2);
        if (key == null) {
            in.reply().nil();
        } else {
            in.reply().bulk(key.encoding().text());
        }
    }

    /// Emulates Redis, which shares small integers unless an LRU or LFU eviction policy needs per-key access data.
    private static void references(Invocation in) {
        String policy = in.node().settings().get(Directives.MAX_MEMORY_POLICY);
        boolean areShared = in.node().settings().getLong(Directives.MAX_MEMORY) == 0
                || !(policy.endsWith("lru") || policy.endsWith("lfu"));
        number(in, key -> areShared && isSmallNumber(key) ? Integer.MAX_VALUE : 1);
    }

    private static boolean isSmallNumber(StoredKey key) {
        return switch (key.encoding()) {
            case INT -> key.string().number() >= 0 && key.string().number() < SHARED_NUMBERS;
            default -> false;
        };
    }

    private static void frequency(Invocation in) {
        AccessClock access = in.node().keyspace().access();
        if (in.lookupNoStats(2) != null && !access.isLfu()) {
            throw new ErrorReply(
                    "ERR An LFU maxmemory policy is not selected, access frequency not tracked." + ON_SWITCHING);
        }
        number(in, key -> access.frequency(key.accessClock()));
    }

    private static void idleTime(Invocation in) {
        AccessClock access = in.node().keyspace().access();
        if (in.lookupNoStats(2) != null && access.isLfu()) {
            throw new ErrorReply("ERR An LFU maxmemory policy is selected, idle time not tracked." + ON_SWITCHING);
        }
        number(in, key -> access.idleSeconds(key.accessClock()));
    }
}
