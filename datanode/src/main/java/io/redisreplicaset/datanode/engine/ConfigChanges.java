package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.CommandLog;
import io.redisreplicaset.datanode.command.CommandLogs;
import io.redisreplicaset.datanode.command.ConfigControl;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.TrafficMetrics;
import io.redisreplicaset.datanode.command.stats.TrafficStats;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigRewriter;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.MemberSettings;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.EncodingLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Applies the side effects of settings, at startup and when CONFIG SET changes them.
///
/// CONFIG SET is atomic, and its side effects complete before the client gets OK.
public final class ConfigChanges implements ConfigControl {
    /// The file that the node was started with.
    public interface ConfigFile {
        List<String> read() throws IOException;

        /// Replaces the entire contents of the file.
        void write(List<String> lines) throws IOException;
    }

    /// A callback that applies a directive's current value.
    public interface Reaction {
        /// Applies a setting's new value.
        ///
        /// @throws ConfigException the value cannot be applied: CONFIG SET rolls back, or startup fails
        void changed() throws ConfigException;
    }

    private static final Set<String> FIXED_WHILE_LOADING = Set.of("dir", "appendonly");

    /// Settings that CONFIG SET applies last, because they cannot be undone if another setting fails. They discard
    /// ACL passwords or command log entries. Applying them never fails.
    private static final Set<Directive<?>> IRREVOCABLE = Set.of(
            Directives.REQUIRE_PASS,
            Directives.SLOWLOG_MAX_LENGTH,
            Directives.LARGE_REQUEST_LOG_LENGTH,
            Directives.LARGE_REPLY_LOG_LENGTH);

    private final Environment env;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final ClientState clientState;
    private final Optional<ConfigFile> file;
    private final Map<Directive<?>, Reaction> reactions = new HashMap<>();
    private final Set<Directive<?>> reactToOldValue = new HashSet<>();

    /// The restrictions on CONFIG SET for a replica set member; null on a standalone node.
    private @Nullable MemberSettings member;

    /// Applies the initial settings to the server's components, and registers callbacks for later changes.
    ///
    /// @throws ConfigException if a setting cannot be applied
    public ConfigChanges(EngineCore core, Optional<ConfigFile> file) throws ConfigException {
        this.env = core.env();
        this.dataset = core.dataset();
        this.writePath = core.writePath();
        this.memoryUse = core.memoryLimits().use();
        this.clientState = core.clientState();
        this.file = file;
        requireQuorumForLinearizableReads();
        applyAndWatch(
                () -> clientState.events().configure(env.settings().get(Directives.NOTIFY_EVENTS)),
                Directives.NOTIFY_EVENTS);
        applyAndWatch(clientState.access()::applyRequirePass, Directives.REQUIRE_PASS);
        applyAndWatch(this::resizeBacklog, Directives.REPL_BACKLOG_BYTES);

        applyAndWatch(memoryUse::configure, Directives.MAX_MEMORY);
        applyAndWatch(this::requireNoReplicaEviction, Directives.REPLICA_IGNORE_MAX_MEMORY);
        applyAndWatch(
                () -> clientState.invalidations().maxKeys(env.settings().getLong(Directives.TRACKED_KEYS)),
                Directives.TRACKED_KEYS);
        applyAndWatch(
                () -> core.diagnostics()
                        .latency()
                        .configure(env.settings().getLong(Directives.LATENCY_THRESHOLD_MILLIS)),
                Directives.LATENCY_THRESHOLD_MILLIS);
        applyAndWatch(() -> configureSlotStats(core.diagnostics().traffic()), Directives.SLOT_STATS);
        applyAndWatch(this::configureAccessClock, Directives.LFU_LOG_FACTOR, Directives.LFU_DECAY_MINUTES);
        onChange(Directives.MAX_MEMORY_POLICY, this::evictionPolicyChanged);
        applyAndWatch(
                this::configureEncodings,
                Directives.HASH_MAX_LISTPACK_ENTRIES,
                Directives.HASH_MAX_LISTPACK_VALUE,
                Directives.SET_MAX_INTSET_ENTRIES,
                Directives.SET_MAX_LISTPACK_ENTRIES,
                Directives.SET_MAX_LISTPACK_VALUE,
                Directives.ZSET_MAX_LISTPACK_ENTRIES,
                Directives.ZSET_MAX_LISTPACK_VALUE,
                Directives.LIST_MAX_LISTPACK_SIZE,
                Directives.STREAM_NODE_MAX_BYTES,
                Directives.STREAM_NODE_MAX_ENTRIES);
        CommandLogs logs = core.diagnostics().commandLogs();
        configureLog(logs.slow(), Directives.SLOWLOG_SLOWER_THAN_MICROS, Directives.SLOWLOG_MAX_LENGTH);
        configureLog(logs.largeRequests(), Directives.LARGE_REQUEST_BYTES, Directives.LARGE_REQUEST_LOG_LENGTH);
        configureLog(logs.largeReplies(), Directives.LARGE_REPLY_BYTES, Directives.LARGE_REPLY_LOG_LENGTH);
        applyAndWatch(
                () -> writePath.replyGate().timeoutMillis(env.settings().getLong(Directives.REPLICASET_QUORUM_MILLIS)),
                Directives.REPLICASET_QUORUM_MILLIS);
    }

    /// Runs the callback now, and again whenever one of the directives changes.
    ///
    /// @throws ConfigException the current value cannot be applied
    public void applyAndWatch(Reaction reaction, Directive<?>... directives) throws ConfigException {
        for (Directive<?> directive : directives) {
            onChange(directive, reaction);
        }
        reaction.changed();
    }

    /// Registers a callback that runs whenever the directive changes. It does not run for the current value; use
    /// [#applyAndWatch] unless other code applies that value.
    public void onChange(Directive<?> directive, Reaction reaction) {
        if (reactions.putIfAbsent(directive, reaction) != null) {
            throw new IllegalStateException("a change callback is already registered for " + directive.name());
        }
    }

    /// Like [#onChange], but also runs if CONFIG SET repeats the current value.
    public void onEverySet(Directive<?> directive, Reaction reaction) {
        onChange(directive, reaction);
        reactToOldValue.add(directive);
    }

    /// Marks this node as part of a replica set, which restricts what clients may CONFIG SET (see
    /// [MemberSettings]). The current settings become the baseline for those restrictions.
    public void belongsToSet() {
        member = new MemberSettings(env.settings());
        memoryUse.configuredMaxMemory(member.maxMemory());
        onChange(Directives.REPLICA_READ_ONLY, () -> {
            if (!env.settings().isOn(Directives.REPLICA_READ_ONLY)) {
                throw new ConfigException(
                        "this node is a member of a set, whose replicas must hold the same data as the master");
            }
        });
    }

    /// An unknown word is only logged, because releases up to 0.4.0 start with any value.
    private void configureSlotStats(TrafficStats traffic) {
        List<String> words = env.settings().get(Directives.SLOT_STATS);
        if (!words.stream().map(Ascii::lowerCase).allMatch(TrafficMetrics.WORDS::contains)) {
            env.log()
                    .warning(Directives.SLOT_STATS + " has words without effect: expected some of "
                            + String.join(", ", TrafficMetrics.WORDS) + ", got " + String.join(" ", words));
        }
        traffic.configure(TrafficMetrics.of(words));
    }

    private void requireQuorumForLinearizableReads() throws ConfigException {
        Settings settings = env.settings();
        boolean isMember = !settings.get(Directives.REPLICASET_ID).isEmpty();
        if (settings.isOn(Directives.LINEARIZABLE_READS) && (!isMember || !settings.needsQuorum())) {
            throw new ConfigException("linearizable-reads needs a member of a set with replicaset-durability quorum or"
                    + " quorum-fsync, got " + (isMember ? "async" : "a standalone node")
                    + ". Set spec.durability, or remove linearizable-reads");
        }
    }

    private void requireNoReplicaEviction() throws ConfigException {
        boolean isMember = !env.settings().get(Directives.REPLICASET_ID).isEmpty();
        if (isMember && !env.settings().isOn(Directives.REPLICA_IGNORE_MAX_MEMORY)) {
            throw new ConfigException("replica-ignore-maxmemory must be yes in a set, whose replicas must hold the same"
                    + " data as the master");
        }
    }

    private void configureLog(CommandLog log, Directive<Long> threshold, Directive<Long> maxLength)
            throws ConfigException {
        applyAndWatch(() -> log.threshold(env.settings().getLong(threshold)), threshold);
        applyAndWatch(() -> log.maxLength(env.settings().getLong(maxLength)), maxLength);
    }

    private static void requireFits(long requested, long max) throws ConfigException {
        if (requested > max) {
            throw new ConfigException("the memory limit allows at most " + max + " bytes, got " + requested);
        }
    }

    /// Applies `repl-backlog-size`. The backlog has a minimum size of one memory block, so the actual size is
    /// written back for CONFIG GET to report.
    private void resizeBacklog() throws ConfigException {
        requireFits(
                env.settings().getLong(Directives.REPL_BACKLOG_BYTES),
                memoryUse.bufferLimits().outputBytes());
        writePath.stream().capacity(env.settings().getLong(Directives.REPL_BACKLOG_BYTES));
        env.settings().set(Directives.REPL_BACKLOG_BYTES, writePath.stream().capacityBytes());
    }

    private void evictionPolicyChanged() {
        configureAccessClock();
        // The next command over the limit finds out whether the new policy can evict.
        memoryUse.full(false);
    }

    /// Selects LRU or LFU access tracking to match the eviction policy.
    private void configureAccessClock() {
        dataset.keyspace()
                .access()
                .configure(
                        EvictionPolicy.of(env.settings().get(Directives.MAX_MEMORY_POLICY))
                                .isLfu(),
                        env.settings().getLong(Directives.LFU_LOG_FACTOR),
                        env.settings().getLong(Directives.LFU_DECAY_MINUTES));
    }

    /// Applies the encoding limits. Existing values are converted on their next write.
    private void configureEncodings() {
        EncodingLimits limits = dataset.keyspace().values().limits();
        limits.hashes(
                env.settings().getLong(Directives.HASH_MAX_LISTPACK_ENTRIES),
                env.settings().getLong(Directives.HASH_MAX_LISTPACK_VALUE));
        limits.sets(
                env.settings().getLong(Directives.SET_MAX_INTSET_ENTRIES),
                env.settings().getLong(Directives.SET_MAX_LISTPACK_ENTRIES),
                env.settings().getLong(Directives.SET_MAX_LISTPACK_VALUE));
        limits.sortedSets(
                env.settings().getLong(Directives.ZSET_MAX_LISTPACK_ENTRIES),
                env.settings().getLong(Directives.ZSET_MAX_LISTPACK_VALUE));
        limits.lists(env.settings().getLong(Directives.LIST_MAX_LISTPACK_SIZE));
        limits.streams(
                env.settings().getLong(Directives.STREAM_NODE_MAX_ENTRIES),
                env.settings().getLong(Directives.STREAM_NODE_MAX_BYTES));
    }

    @Override
    public void set(List<String> namesAndValues, boolean isLocal) {
        apply(parse(namesAndValues, isLocal).stream().map(this::admit).toList());
    }

    private Settings.Change admit(Settings.Change change) {
        try {
            return member == null
                    ? change
                    : member.admit(change, memoryUse.budget().defaultDataBytes());
        } catch (ConfigException refused) {
            throw failed(change.directive().name(), String.valueOf(refused.getMessage()));
        }
    }

    @Override
    public void setFromProfile(List<String> namesAndValues) {
        List<Settings.Change> changes = parse(namesAndValues, false);
        apply(changes);
        if (member != null) {
            changes.forEach(member::configure);
            memoryUse.configuredMaxMemory(member.maxMemory());
        }
    }

    private List<Settings.Change> parse(List<String> namesAndValues, boolean isLocal) {
        List<Settings.Change> changes = new ArrayList<>();
        Set<Directive<?>> seen = new HashSet<>();
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            String name = namesAndValues.get(i);
            Directive<?> directive = find(name);
            if (FIXED_WHILE_LOADING.contains(directive.name())
                    && (dataset.state().isLoading() || dataset.loadProgress().isUnderWay())) {
                throw ErrorReply.loading();
            }
            if (!seen.add(directive)) {
                throw failed(name, "duplicate parameter");
            }
            try {
                changes.add(check(directive, namesAndValues.get(i + 1), isLocal));
            } catch (ConfigException refused) {
                throw failed(name, String.valueOf(refused.getMessage()));
            }
        }
        changes.sort(Comparator.comparing(change -> IRREVOCABLE.contains(change.directive())));
        return changes;
    }

    private void apply(List<Settings.Change> changes) {
        List<Settings.Change> undo = new ArrayList<>();
        changes.forEach(change -> undo.add(env.settings().apply(change)));
        react(changes, undo);
    }

    private static Directive<?> find(String name) {
        Directive<?> directive = Directives.find(name);
        if (directive == null) {
            throw new ErrorReply("ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'");
        }
        return directive;
    }

    private Settings.Change check(Directive<?> directive, String value, boolean isLocal) throws ConfigException {
        boolean isAllowed = switch (directive.change()) {
            case LIVE -> true;
            case START -> throw new ConfigException("can't set immutable config");
            case PROTECTED ->
                switch (env.settings().get(Directives.ENABLE_PROTECTED_CONFIGS)) {
                    case "yes" -> true;
                    case "local" -> isLocal;
                    default -> false;
                };
        };
        if (!isAllowed) {
            // In a RedisReplicaSet, users cannot turn on `enable-protected-configs`. So instead of the generic error
            // below, throw one that says which spec field to use.
            if (member != null) {
                member.requireChangeable(directive);
            }
            throw new ConfigException("can't set protected config");
        }
        if (directive.equals(Directives.OUTPUT_LIMITS)) {
            // Put the current limits before the new ones, so that client classes that CONFIG SET omits keep theirs.
            return env.settings().check(directive, List.of(env.settings().render(directive) + " " + value));
        }
        return env.settings().check(directive, List.of(value));
    }

    private void react(List<Settings.Change> changes, List<Settings.Change> undo) {
        List<Settings.Change> begun = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Settings.Change change = changes.get(i);
            Reaction reaction = reactions.get(change.directive());
            if (reaction == null || (change.hasValueOf(undo.get(i)) && !reactToOldValue.contains(change.directive()))) {
                continue;
            }
            begun.add(change);
            try {
                reaction.changed();
            } catch (ConfigException refused) {
                undo.forEach(env.settings()::apply);
                rollBack(begun);
                throw failed(change.directive().name(), String.valueOf(refused.getMessage()));
            }
        }
    }

    /// Restores the old settings after a failed CONFIG SET. In rare cases this fails too, for example if another
    /// process has taken the old port. That is only logged.
    private void rollBack(List<Settings.Change> undone) {
        for (Settings.Change change : undone) {
            Reaction reaction = reactions.get(change.directive());
            if (reaction != null) {
                try {
                    reaction.changed();
                } catch (ConfigException refused) {
                    env.log()
                            .warning("CONFIG SET can't roll back '"
                                    + change.directive().name() + "': " + refused.getMessage());
                }
            }
        }
    }

    private static ErrorReply failed(String name, String reason) {
        return new ErrorReply("ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + reason);
    }

    /// Computes the new lines of the config file.
    private interface Rewriter {
        List<String> rewrite(List<String> old, Settings settings) throws ConfigException;
    }

    @Override
    public void rewrite() {
        rewrite(ConfigRewriter::rewrite);
    }

    @Override
    public void rewriteAll() {
        rewrite(ConfigRewriter::rewriteAll);
    }

    private void rewrite(Rewriter rewriter) {
        ConfigFile target = file.orElseThrow(() -> new ErrorReply("ERR The server is running without a config file"));
        try {
            List<String> lines = rewriter.rewrite(target.read(), env.settings());
            target.write(ConfigRewriter.withUsers(lines, clientState.access().linesForConfig()));
            env.log().notice("CONFIG REWRITE executed with success.");
        } catch (IOException | ConfigException failed) {
            env.log().warning("CONFIG REWRITE failed: " + PlainReason.of(failed));
            throw new ErrorReply("ERR Rewriting config file: " + PlainReason.of(failed));
        }
    }
}
