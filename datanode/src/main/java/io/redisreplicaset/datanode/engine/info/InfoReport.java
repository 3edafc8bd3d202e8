package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.client.Subscriptions.Kind;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.stats.CommandStats;
import io.redisreplicaset.datanode.command.stats.EventLoopStats;
import io.redisreplicaset.datanode.command.stats.LatencyHistogram;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Percentiles;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.cpu.CpuReport;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.ServerVersion;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// INFO: sections of `name:value` lines, in Redis's order.
public final class InfoReport {
    private static final List<String> DEFAULT_SECTIONS = List.of(
            "server",
            "clients",
            "memory",
            "persistence",
            "stats",
            "replication",
            "cpu",
            "modules",
            "errorstats",
            "cluster",
            "keyspace");
    private static final List<String> ALL_SECTIONS = List.of(
            "server",
            "clients",
            "memory",
            "persistence",
            "stats",
            "replication",
            "replicaset",
            "cpu",
            "hotkeys",
            "modules",
            "commandstats",
            "errorstats",
            "latencystats",
            "cluster",
            "keyspace");

    /// INFO fields that this server does not track. They are reported as 0 because monitoring tools expect them.
    private static final List<String> ALWAYS_ZERO = List.of(
            "reply_buffer_shrinks",
            "reply_buffer_expands",
            "active_defrag_hits",
            "active_defrag_misses",
            "active_defrag_key_hits",
            "active_defrag_key_misses",
            "total_active_defrag_time",
            "current_active_defrag_time");

    /// The mask for the 24-bit LRU clock.
    private static final int LRU_CLOCK = (1 << 24) - 1;

    private final Environment env;
    private final Diagnostics diagnostics;
    private final Keyspace keyspace;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final ClientState clientState;
    private final CommandTable commands;
    private final List<InfoSource> sources;
    private final InstantaneousMetrics rates;

    public InfoReport(
            Environment env,
            Diagnostics diagnostics,
            Keyspace keyspace,
            WritePath writePath,
            MemoryUse memoryUse,
            ClientState clientState,
            CommandTable commands,
            List<InfoSource> sources) {
        this.env = env;
        this.diagnostics = diagnostics;
        this.keyspace = keyspace;
        this.writePath = writePath;
        this.memoryUse = memoryUse;
        this.clientState = clientState;
        this.commands = commands;
        this.sources = sources;
        this.rates = new InstantaneousMetrics(diagnostics.stats());
    }

    /// Takes a sample for the `instantaneous_…` lines; to be called ten times a second.
    public void sample(long nowNanos) {
        rates.sample(nowNanos);
    }

    public String render(List<String> requested) {
        StringBuilder text = new StringBuilder(2048);
        for (String section : chosen(requested)) {
            if (!text.isEmpty()) {
                text.append("\r\n");
            }
            text.append("# ").append(title(section)).append("\r\n");
            InfoLines lines = new InfoLines(text);
            switch (section) {
                case "server" -> server(lines);
                case "debug" -> debug(lines);
                case "memory" ->
                    MemoryInfoSection.add(lines, env.settings(), keyspace, writePath.aofBuffer(), memoryUse);
                case "stats" -> stats(lines);
                case "cpu" -> processor(lines);
                case "modules" -> commands.dataTypes().forEach(type -> moduleLine(lines, type));
                case "commandstats" -> forEachCommand(spec -> commandLine(lines, spec));
                case "errorstats" ->
                    diagnostics
                            .stats()
                            .errors()
                            .forEach((kind, count) -> lines.add("errorstat_" + kind, "count=" + count));
                case "latencystats" -> latencyStats(lines);
                case "cluster" -> lines.add("cluster_enabled", isClusterMode() ? 1 : 0);
                case "keyspace" -> keyspace(lines);
                default -> {
                    // The remaining INFO sections get all their lines from the `sources` loop below.
                }
            }
            sources.forEach(source -> source.describe(section, lines));
        }
        return text.toString();
    }

    private static void moduleLine(InfoLines lines, DataType type) {
        lines.add(
                "module",
                "name=" + type.moduleName() + ",ver=" + type.moduleVersion()
                        + ",api=1,filters=0,usedby=[],using=[],options=[]");
    }

    private static Set<String> chosen(List<String> requested) {
        Set<String> chosen = new LinkedHashSet<>();
        if (requested.isEmpty()) {
            chosen.addAll(DEFAULT_SECTIONS);
        }
        for (String name : requested) {
            switch (name) {
                // These are in no group. An exporter that polls INFO ALL must not keep the scan of `keysizes` running.
                case "debug", "keysizes" -> chosen.add(name);
                case "default" -> chosen.addAll(DEFAULT_SECTIONS);
                case "all", "everything" -> chosen.addAll(ALL_SECTIONS);
                default -> {
                    if (ALL_SECTIONS.contains(name)) {
                        chosen.add(name);
                    }
                }
            }
        }
        return chosen;
    }

    private static String title(String section) {
        return section.equals("cpu") ? "CPU" : section.substring(0, 1).toUpperCase(Locale.ROOT) + section.substring(1);
    }

    private void server(InfoLines lines) {
        long uptime = (env.clock().unixMillis() - diagnostics.identity().startedMillis()) / 1000;
        lines.add("redis_version", ServerVersion.REDIS_COMPATIBLE)
                .add("redis_git_sha1", "00000000")
                .add("redis_git_dirty", 0)
                .add("redis_build_id", ServerVersion.buildId())
                .add("rrs_version", ServerVersion.ours())
                .add("redis_mode", isClusterMode() ? "cluster" : "standalone")
                .add(
                        "os",
                        System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                                + System.getProperty("os.arch"))
                .add("arch_bits", 64)
                .add("atomicvar_api", "java.util.concurrent.atomic")
                .add("gcc_version", "0.0.0") // as Redis reports when not built with GCC
                .add("java_version", Runtime.version().toString())
                .add("process_id", ProcessHandle.current().pid())
                .add("run_id", diagnostics.identity().runId())
                .add("tcp_port", env.settings().reportedPort())
                .add("server_time_usec", env.clock().unixMillis() * 1000)
                .add("uptime_in_seconds", uptime)
                .add("uptime_in_days", uptime / 86400)
                .add("hz", env.settings().getLong(Directives.HZ))
                .add("configured_hz", env.settings().getLong(Directives.HZ))
                .add("lru_clock", env.clock().unixMillis() / 1000 & LRU_CLOCK)
                .add("io_threads_active", hasIoThreads() ? 1 : 0);
        listeners(lines, env.settings());
        if (!env.settings().isDefault(Directives.AVAILABILITY_ZONE)) {
            lines.add("availability_zone", env.settings().get(Directives.AVAILABILITY_ZONE));
        }
    }

    /// Each kind of listener has a fixed number, as in Redis.
    private static void listeners(InfoLines lines, Settings settings) {
        String addresses = settings.get(Directives.BIND).stream()
                .map(address -> ",bind=" + address)
                .collect(Collectors.joining());
        if (!addresses.isEmpty() && settings.getLong(Directives.PORT) != 0) {
            lines.add("listener0", "name=tcp" + addresses + ",port=" + settings.getLong(Directives.PORT));
        }
        if (!settings.get(Directives.UNIX_SOCKET).isEmpty()) {
            lines.add("listener1", "name=unix,bind=" + settings.get(Directives.UNIX_SOCKET));
        }
        if (!addresses.isEmpty() && settings.getLong(Directives.TLS_PORT) != 0) {
            lines.add("listener2", "name=tls" + addresses + ",port=" + settings.getLong(Directives.TLS_PORT));
        }
    }

    private void debug(InfoLines lines) {
        EventLoopStats loop = diagnostics.stats().eventLoop();
        lines.add("eventloop_duration_aof_sum", loop.aofNanos / 1000)
                .add("eventloop_duration_cron_sum", loop.tickNanos / 1000)
                .add("eventloop_duration_max", loop.maxIterationNanos / 1000)
                .add("eventloop_cmd_per_cycle_max", loop.maxIterationCommands);
    }

    private void stats(InfoLines lines) {
        NodeStats stats = diagnostics.stats();
        PubSub pubSub = clientState.pubSub();
        long now = env.clock().nanos();
        lines.add("total_connections_received", stats.connectionsReceived)
                .add("total_commands_processed", stats.commandsProcessed)
                .add("instantaneous_ops_per_sec", rates.commandsPerSecond())
                .add("total_net_input_bytes", stats.netInputBytes)
                .add("total_net_output_bytes", stats.netOutputBytes)
                .add("total_net_repl_input_bytes", stats.replicationInputBytes)
                .add("total_net_repl_output_bytes", stats.replicationOutputBytes)
                .add("instantaneous_input_kbps", rates.inputKilobytesPerSecond())
                .add("instantaneous_output_kbps", rates.outputKilobytesPerSecond())
                .add("instantaneous_input_repl_kbps", rates.replicationInputKilobytesPerSecond())
                .add("instantaneous_output_repl_kbps", rates.replicationOutputKilobytesPerSecond())
                .add("rejected_connections", stats.connectionsRejected)
                .add("sync_full", stats.fullSyncs)
                .add("sync_partial_ok", stats.partialSyncs)
                .add("sync_partial_err", stats.refusedPartialSyncs)
                .add("expired_subkeys", stats.expiredFields)
                .add("expired_keys", stats.expiredKeys)
                .add("expired_stale_perc", String.format(Locale.ROOT, "%.2f", stats.expiredShare() * 100))
                .add("expired_time_cap_reached_count", stats.expireCyclesTimedOut)
                .add("expire_cycle_cpu_milliseconds", stats.expiryNanos / 1_000_000)
                .add("evicted_keys", stats.evictedKeys)
                .add("total_eviction_exceeded_time", stats.excessNanos(now) / 1_000_000)
                .add("current_eviction_exceeded_time", stats.currentExcessNanos(now) / 1_000_000)
                .add("evicted_clients", stats.evictedClients)
                .add("abandoned_writes", stats.abandonedWrites)
                .add("oom_refused_requests", stats.memoryRefusals)
                .add("oom_partial_requests", stats.partialRequests)
                .add("oom_rolled_back_requests", stats.rolledBackRequests)
                .add("evicted_scripts", stats.evictedScripts)
                .add("keyspace_hits", stats.keyspaceHits)
                .add("keyspace_misses", stats.keyspaceMisses)
                .add("pubsub_channels", pubSub.active(Kind.CHANNEL).size())
                .add("pubsub_patterns", pubSub.active(Kind.PATTERN).size())
                .add("pubsubshard_channels", pubSub.active(Kind.SHARD_CHANNEL).size())
                .add("latest_fork_usec", 0)
                .add("total_forks", diagnostics.stats().snapshotJobs)
                .add("snapshot_aborts_memory", stats.snapshotsOutOfMemory)
                .add("snapshot_aborts_disk", stats.snapshotsFailedOnDisk)
                .add("snapshot_aborts_cancelled", stats.snapshotsCancelled)
                .add("tracking_total_keys", clientState.invalidations().keys())
                .add("tracking_total_items", clientState.invalidations().items())
                .add("tracking_total_prefixes", clientState.invalidations().prefixes())
                .add("acl_access_denied_auth", clientState.access().log().total("auth"))
                .add("acl_access_denied_cmd", clientState.access().log().total("command"))
                .add("acl_access_denied_key", clientState.access().log().total("key"))
                .add("acl_access_denied_channel", clientState.access().log().total("channel"))
                .add("total_error_replies", stats.errorReplies())
                .add("dump_payload_sanitizations", stats.payloadsChecked)
                .add("unexpected_error_replies", stats.unexpectedErrorReplies)
                .add("total_reads_processed", stats.readsProcessed)
                .add("total_writes_processed", stats.writesProcessed)
                .add("io_threaded_reads_processed", hasIoThreads() ? stats.readsProcessed : 0)
                .add("io_threaded_writes_processed", hasIoThreads() ? stats.writesProcessed : 0)
                .add("client_query_buffer_limit_disconnections", stats.queryLimitDisconnections)
                .add("client_output_buffer_limit_disconnections", stats.outputLimitDisconnections)
                .add("eventloop_cycles", stats.eventLoop().iterations)
                .add("eventloop_duration_sum", stats.eventLoop().totalNanos / 1000)
                .add("eventloop_duration_cmd_sum", stats.eventLoop().commandNanos / 1000)
                .add("instantaneous_eventloop_cycles_per_sec", rates.iterationsPerSecond())
                .add("instantaneous_eventloop_duration_usec", rates.microsPerIteration())
                .add("eventloop_longest_turn_usec", stats.longestIterationNanos / 1000)
                .add("held_replies", writePath.replyGate().heldReplies());
        ALWAYS_ZERO.forEach(name -> lines.add(name, 0));
    }

    private void processor(InfoLines lines) {
        CpuTime time = CpuTime.now();
        lines.add("used_cpu_sys", seconds(time.system()))
                .add("used_cpu_user", seconds(time.user()))
                .add("used_cpu_sys_children", seconds(Duration.ZERO))
                .add("used_cpu_user_children", seconds(Duration.ZERO));
        // INFO runs on the main thread.
        CpuTime mainThreadTime = CpuTime.ofThisThread();
        lines.add("used_cpu_sys_main_thread", seconds(mainThreadTime.system()))
                .add("used_cpu_user_main_thread", seconds(mainThreadTime.user()));
        CpuReport cpu = diagnostics.cpu().report();
        lines.add("cpu_limit_millicores", cpu.limit().millicores())
                .add("cpu_throttled_periods", cpu.throttledPeriods())
                .add("cpu_throttled_seconds", seconds(Duration.ofNanos(cpu.throttledNanos())))
                .add("cpu_limit_too_low", cpu.isLimitTooLow());
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.6f", time.toNanos() / 1e9);
    }

    private void forEachCommand(Consumer<CommandSpec> visitor) {
        for (CommandSpec spec : commands.all()) {
            visitor.accept(spec);
            spec.subcommands().values().forEach(visitor);
        }
    }

    private static void commandLine(InfoLines lines, CommandSpec spec) {
        CommandStats stats = spec.stats();
        if (stats.calls() == 0 && stats.rejectedCalls() == 0) {
            return;
        }
        double perCall = stats.calls() == 0 ? 0 : (double) stats.micros() / stats.calls();
        lines.add(
                "cmdstat_" + spec.name(),
                "calls=" + stats.calls() + ",usec=" + stats.micros() + ",usec_per_call="
                        + String.format(Locale.ROOT, "%.2f", perCall) + ",rejected_calls=" + stats.rejectedCalls()
                        + ",failed_calls=" + stats.failedCalls());
    }

    private void latencyStats(InfoLines lines) {
        if (env.settings().isOn(Directives.LATENCY_TRACKING)) {
            forEachCommand(spec -> latencyLine(lines, spec));
        }
    }

    private void latencyLine(InfoLines lines, CommandSpec spec) {
        LatencyHistogram latencies = spec.stats().latencies();
        if (latencies != null) {
            String percentiles = env.settings().get(Directives.LATENCY_PERCENTILES).stream()
                    .map(each -> "p" + Percentiles.text(each)
                            + String.format(Locale.ROOT, "=%.3f", latencies.nanosAt(each) / 1000.0))
                    .collect(Collectors.joining(","));
            lines.add("latency_percentiles_usec_" + spec.name(), percentiles);
        }
    }

    private void keyspace(InfoLines lines) {
        for (Database database : keyspace.databases()) {
            long keys = database.visibleSize();
            if (keys > 0) {
                // TTLs are not counted per hash slot, so these two include hidden keys.
                long expires = Math.min(keys, database.expiringSize());
                long subexpiry = Math.min(keys, database.expiringHashes().size());
                lines.add(
                        "db" + database.index(),
                        "keys=" + keys + ",expires=" + expires + ",avg_ttl=" + averageTtl(database) + ",subexpiry="
                                + subexpiry);
            }
        }
    }

    /// Estimates `avg_ttl` from a sample of up to 16 keys.
    private long averageTtl(Database database) {
        long now = env.clock().unixMillis();
        long total = 0;
        int count = 0;
        for (int slot = 0; slot < 16; slot++) {
            StoredKey key = database.expiring().at(slot);
            if (key != null && key.expireAtMillis() > now) {
                total += key.expireAtMillis() - now;
                count++;
            }
        }
        return count == 0 ? 0 : total / count;
    }

    private boolean hasIoThreads() {
        return env.settings().getLong(Directives.IO_THREADS) > 1;
    }

    private boolean isClusterMode() {
        return !env.settings().isDefault(Directives.REPLICASET_SHARD);
    }
}
