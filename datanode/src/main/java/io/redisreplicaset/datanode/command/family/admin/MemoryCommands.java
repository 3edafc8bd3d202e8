package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.keyspace.StoredKey;

/// The MEMORY command: per-key and server-wide memory usage.
final class MemoryCommands {
    /// The number of elements sampled to estimate the size of a large value.
    private static final int DEFAULT_SAMPLES = 5;

    private MemoryCommands() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.SERVER,
                        "memory",
                        -2,
                        "4.0.0",
                        "Reports the memory usage of keys and of the server.")
                .sub(
                        named("doctor", 2, "4.0.0", "Diagnoses memory problems and suggests fixes.")
                                .help("")
                                .complexity("O(1)")
                                .hints(
                                        "nondeterministic_output",
                                        "request_policy:all_shards",
                                        "response_policy:special"),
                        in -> in.reply().verbatim("txt", MemoryDoctor.report(in.node())))
                .sub(
                        named("malloc-stats", 2, "4.0.0", "Reports the allocated, active and resident bytes.")
                                .help("")
                                .hints(
                                        "nondeterministic_output",
                                        "request_policy:all_shards",
                                        "response_policy:special"),
                        in -> in.reply()
                                .verbatim("txt", allocator(in.node().control().memory())))
                .sub(
                        named("purge", 2, "4.0.0", "Returns free memory to the OS, and starts defragmentation.")
                                .help("")
                                .hints("request_policy:all_shards", "response_policy:all_succeeded"),
                        MemoryCommands::purge)
                .sub(
                        named("stats", 2, "4.0.0", "Returns a breakdown of the server's memory usage, in bytes.")
                                .help("")
                                .complexity("O(1)")
                                .hints(
                                        "nondeterministic_output",
                                        "request_policy:all_shards",
                                        "response_policy:special"),
                        MemoryStats::reply)
                .sub(
                        named("usage", -3, "4.0.0", "Returns the bytes of memory that a key and its value use.")
                                .arguments("key [SAMPLES=count:integer]")
                                .help("<key> [SAMPLES <count>]")
                                .complexity("O(N)")
                                .flags(READONLY)
                                .key(2, KeyUse.INSPECTS),
                        MemoryCommands::usage)
                .sub(HelpText.since("4.0.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static void usage(Invocation in) {
        long samples = DEFAULT_SAMPLES;
        for (int i = 3; i < in.count(); i += 2) {
            if (!in.is(i, "samples") || i + 1 == in.count() || in.longArgument(i + 1) < 0) {
                throw ErrorReply.syntax();
            }
            samples = in.longArgument(i + 1);
        }
        int max = samples == 0 ? Integer.MAX_VALUE : (int) Math.min(samples, Integer.MAX_VALUE);
        StoredKey key = in.lookupNoStats(2);
        if (key == null) {
            in.reply().nil();
        } else {
            in.reply().integer(in.database().memoryOf(key, max));
        }
    }

    private static void purge(Invocation in) {
        in.node().control().purgeMemory();
        in.reply().ok();
    }

    private static String allocator(MemoryUsage memoryUsage) {
        return "allocated: " + memoryUsage.allocated() + "\nactive: " + memoryUsage.active() + "\nresident: "
                + memoryUsage.resident() + "\n";
    }
}
