package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.HeavyKeys;
import io.redisreplicaset.datanode.command.stats.HotKeySession;
import io.redisreplicaset.datanode.command.stats.TrafficStats;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.List;
import java.util.Optional;

/// HOTKEYS: finds the keys that take the most time or bytes. A data node has one session, which all clients share.
///
/// `TRANSIENT` is not in Redis. It is for tools, which may be killed at any time and must not disturb a person's
/// session: such a session replaces no results, and is removed when its connection closes.
final class HotKeysCommands {
    private static final String SPECIAL = "request_policy:special";

    private HotKeysCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "hotkeys", -2, "8.6.0", "Finds the keys with the most traffic.")
                .sub(
                        named("start", -2, "8.6.0", "Starts tracking keys by command time, by bytes, or by both.")
                                .arguments("""
                        METRICS=metrics(count:integer [CPU] [NET]) [COUNT=k:integer] [DURATION=seconds:integer]
                        [SAMPLE=ratio:integer] [SLOTS=slots(count:integer slot:integer...)] [TRANSIENT]
                        """)
                                .help("METRICS <count> [CPU] [NET] [COUNT <k>] [DURATION <seconds>] [SAMPLE <ratio>]"
                                        + " [SLOTS <count> <slot> ...] [TRANSIENT]")
                                .complexity("O(1)")
                                .hints(SPECIAL)
                                .flags(ADMIN, NOSCRIPT),
                        HotKeysCommands::start)
                .sub(
                        named("stop", 2, "8.6.0", "Stops tracking, and keeps the results.")
                                .help("")
                                .complexity("O(1)")
                                .hints(SPECIAL)
                                .flags(ADMIN, NOSCRIPT),
                        HotKeysCommands::stop)
                .sub(
                        named("get", 2, "8.6.0", "Returns the hottest keys of the current or last session.")
                                .help("")
                                .complexity("O(1)")
                                .hints("nondeterministic_output", SPECIAL, "response_policy:special")
                                .flags(ADMIN, NOSCRIPT),
                        in -> session(in)
                                .ifPresentOrElse(
                                        session -> report(in, session),
                                        () -> in.reply().nil()))
                .sub(
                        named("reset", 2, "8.6.0", "Frees the results of a stopped session.")
                                .help("")
                                .complexity("O(1)")
                                .hints(SPECIAL)
                                .flags(ADMIN, NOSCRIPT),
                        HotKeysCommands::reset)
                .sub(HelpText.since("8.6.1"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static Optional<HotKeySession> session(Invocation in) {
        return in.node().traffic().session(in.nowNanos());
    }

    private static boolean isTracking(Invocation in) {
        return session(in).filter(HotKeySession::isActive).isPresent();
    }

    private static void start(Invocation in) {
        if (isTracking(in)) {
            throw new ErrorReply("ERR hotkey tracking session already in progress");
        }
        HotKeySession.Options options = HotKeysOptions.parse(in);
        if (options.owner().isPresent() && session(in).isPresent()) {
            throw new ErrorReply(
                    "ERR hotkey tracking session has results, which TRANSIENT does not replace. Use HOTKEYS RESET");
        }
        TrafficStats traffic = in.node().traffic();
        long bytes = traffic.bytesToStart(options);
        if (!in.node().memory().reserveHeap(bytes)) {
            throw ErrorReply.noMemory("the " + bytes + " bytes that hotkey tracking needs");
        }
        traffic.start(options, in.nowMillis(), in.nowNanos());
        in.reply().ok();
    }

    private static void stop(Invocation in) {
        if (isTracking(in)) {
            in.node().traffic().stop(in.nowNanos());
            in.reply().ok();
        } else {
            in.reply().nil();
        }
    }

    private static void reset(Invocation in) {
        if (isTracking(in)) {
            throw new ErrorReply("ERR hotkey tracking session in progress, stop tracking first");
        }
        in.node().traffic().removeSession();
        in.reply().ok();
    }

    private static void report(Invocation in, HotKeySession session) {
        HotKeySession.Options options = session.options();
        ClusterState cluster = in.node().cluster();
        boolean hasSlots = options.slots().isPresent();
        boolean hasSampledSlots = hasSlots && options.sampleRatio() > 1;
        in.reply().array(1);
        MapWriter map = new MapWriter(in.reply());
        map.integer("tracking-active", session.isActive() ? 1 : 0);
        map.integer("sample-ratio", options.sampleRatio());
        ranges(
                map.field("selected-slots"),
                options.slots().orElse(cluster.isEnabled() ? cluster.served() : SlotSet.ALL));
        if (hasSampledSlots) {
            map.integer("sampled-commands-selected-slots-us", session.sampled().micros());
        }
        if (hasSlots) {
            map.integer("all-commands-selected-slots-us", session.selected().micros());
        }
        map.integer("all-commands-all-slots-us", session.all().micros());
        if (hasSampledSlots) {
            map.integer(
                    "net-bytes-sampled-commands-selected-slots",
                    session.sampled().bytes());
        }
        if (hasSlots) {
            map.integer(
                    "net-bytes-all-commands-selected-slots", session.selected().bytes());
        }
        map.integer("net-bytes-all-commands-all-slots", session.all().bytes());
        map.integer("collection-start-time-unix-ms", session.startMillis());
        map.integer("collection-duration-ms", session.durationMillis(in.nowNanos()));
        if (options.metrics().cpu()) {
            HotKeySession.ProcessCpu used = session.cpuUsed(in.node().traffic().processCpu());
            map.integer("total-cpu-time-user-ms", used.userMillis());
            map.integer("total-cpu-time-sys-ms", used.systemMillis());
        }
        session.byBytes().ifPresent(keys -> map.integer("total-net-bytes", keys.total()));
        session.byNanos().ifPresent(keys -> keys(map.field("by-cpu-time-us"), keys.heaviest(options.count()), 1000));
        session.byBytes().ifPresent(keys -> keys(map.field("by-net-bytes"), keys.heaviest(options.count()), 1));
        map.end();
    }

    private static void ranges(RespWriter reply, SlotSet slots) {
        reply.array(slots.ranges().size());
        for (SlotSet.Range range : slots.ranges()) {
            boolean isSingle = range.first() == range.last();
            reply.array(isSingle ? 1 : 2);
            reply.integer(range.first());
            if (!isSingle) {
                reply.integer(range.last());
            }
        }
    }

    private static void keys(RespWriter reply, List<HeavyKeys.Entry> keys, int weightPerUnit) {
        reply.array(2 * keys.size());
        for (HeavyKeys.Entry key : keys) {
            reply.bulk(key.name());
            reply.integer(Math.ceilDiv(key.weight(), weightPerUnit));
        }
    }
}
