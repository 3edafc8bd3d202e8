package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.LatencyMonitor.Events;
import io.redisreplicaset.datanode.command.LatencyMonitor.Spike;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.LatencyHistogram;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The LATENCY command: latency spikes and per-command histograms.
final class LatencyCommands {
    private LatencyCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "latency", -2, "2.8.13", "Reports latency spikes and command durations.")
                .sub(
                        named("doctor", 2, "2.8.13", "Summarizes latency spikes and suggests fixes.")
                                .help("")
                                .complexity("O(1)")
                                .hints("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        in -> in.reply().verbatim("txt", LatencyDoctor.report(in.node(), in.nowMillis())))
                .sub(
                        named("graph", 3, "2.8.13", "Draws the recent latency spikes of an event as text.")
                                .arguments("event")
                                .help("<event>")
                                .complexity("O(1)")
                                .hints("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        LatencyCommands::graph)
                .sub(
                        named(
                                        "history",
                                        3,
                                        "2.8.13",
                                        "Returns the recent latency spikes of an event, as Unix time and milliseconds.")
                                .arguments("event")
                                .help("<event>")
                                .complexity("O(1)")
                                .hints("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        LatencyCommands::history)
                .sub(
                        named("latest", 2, "2.8.13", "Returns the latest and the highest latency spike of each event.")
                                .help("")
                                .complexity("O(1)")
                                .hints("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        LatencyCommands::latest)
                .sub(
                        named("reset", -2, "2.8.13", "Clears the latency spikes of the given events, or of all.")
                                .arguments("[event...]")
                                .help("[<event> ...]")
                                .complexity("O(1)")
                                .hints("request_policy:all_nodes", "response_policy:agg_sum")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        LatencyCommands::reset)
                .sub(
                        named(
                                        "histogram",
                                        -2,
                                        "7.0.0",
                                        "Returns a cumulative latency histogram per command, in microseconds.")
                                .arguments("[command...]")
                                .help("[COMMAND ...]")
                                .complexity("O(N)")
                                .hints("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        LatencyCommands::histogram)
                .sub(HelpText.since("2.8.13"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static void history(Invocation in) {
        Events events = in.node().latency().find(in.text(2));
        List<Spike> spikes = events == null ? List.of() : events.spikes();
        in.reply().array(spikes.size());
        for (Spike spike : spikes) {
            in.reply().array(2);
            in.reply().integer(spike.unixSeconds());
            in.reply().integer(spike.millis());
        }
    }

    private static void latest(Invocation in) {
        Map<String, Events> all = in.node().latency().all();
        in.reply().array(all.size());
        all.forEach((name, events) -> {
            in.reply().array(4);
            in.reply().bulk(name);
            in.reply().integer(events.latest().unixSeconds());
            in.reply().integer(events.latest().millis());
            in.reply().integer(events.highestMillis());
        });
    }

    private static void graph(Invocation in) {
        Events events = in.node().latency().find(in.text(2));
        if (events == null) {
            throw new ErrorReply("ERR No samples available for event '" + in.text(2) + "'");
        }
        in.reply().verbatim("txt", LatencyGraph.of(in.text(2), events, in.nowMillis() / 1000));
    }

    private static void reset(Invocation in) {
        LatencyMonitor monitor = in.node().latency();
        List<String> wanted = in.count() == 2 ? List.copyOf(monitor.all().keySet()) : in.texts(2, in.count());
        in.reply().integer(wanted.stream().filter(monitor::reset).count());
    }

    private static void histogram(Invocation in) {
        Collection<CommandSpec> wanted = new ArrayList<>();
        if (in.count() == 2) {
            wanted.addAll(in.node().commands().all());
        }
        for (int i = 2; i < in.count(); i++) {
            CommandSpec named = CommandCommands.find(in, i);
            if (named != null) {
                wanted.add(named);
            }
        }
        MapWriter commands = new MapWriter(in.reply());
        for (CommandSpec spec : wanted) {
            distribution(commands, spec);
            for (CommandSpec sub : spec.subcommands().values()) {
                distribution(commands, sub);
            }
        }
        commands.end();
    }

    /// Writes one command's entry in LATENCY HISTOGRAM, if it has a histogram.
    private static void distribution(MapWriter commands, CommandSpec spec) {
        @Nullable LatencyHistogram latencies = spec.stats().latencies();
        if (latencies == null) {
            return;
        }
        RespWriter reply = commands.field(spec.name());
        reply.map(2);
        reply.bulk("calls");
        reply.integer(latencies.count());
        reply.bulk("histogram_usec");
        int mark = reply.length();
        int[] lines = new int[1];
        latencies.distribution((micros, calls) -> {
            reply.integer(micros);
            reply.integer(calls);
            lines[0]++;
        });
        reply.insertMapHeader(mark, lines[0]);
    }
}
