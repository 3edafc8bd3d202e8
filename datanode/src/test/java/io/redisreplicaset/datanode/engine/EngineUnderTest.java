package io.redisreplicaset.datanode.engine;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.NodeControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.config.SettingsBuilder;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.keyspace.DatasetDigest;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;

/// An in-memory engine with all commands and a virtual clock. It uses no sockets or files.
///
/// The replication stream is recorded from the start, as if a replica were attached.
public final class EngineUnderTest {
    public final VirtualClock clock = new VirtualClock();
    public final FakeEngineDependencies dependencies;
    public final List<String> logged = new ArrayList<>();
    public final EngineCore core;
    public final ConfigChanges config;
    public final EngineWiring wiring;
    public final Engine engine;
    public final Sessions sessions;
    public final StreamApplier applier;
    public final Scheduler scheduler;
    public final NodeControl control;
    private final CommandTable commands = everyCommand();
    private final ReplicationStream.Cursor cursor;
    private final List<ClientUnderTest> clients = new ArrayList<>();
    private int nextPort = 40_001;

    /// @param configuration lines of a `redis.conf`
    public EngineUnderTest(String... configuration) {
        this(new Random(1), false, configuration);
    }

    public EngineUnderTest(boolean isMember, String... configuration) {
        this(new Random(1), isMember, configuration);
    }

    EngineUnderTest(RandomGenerator random, String... configuration) {
        this(random, false, configuration);
    }

    private EngineUnderTest(RandomGenerator random, boolean isMember, String... configuration) {
        this(random, isMember, Integer.MAX_VALUE, configuration);
    }

    private EngineUnderTest(RandomGenerator random, boolean isMember, int maxReplyBytes, String... configuration) {
        this(CheckedMemory.reserve(), random, isMember, maxReplyBytes, configuration);
    }

    private EngineUnderTest(
            Memory memory, RandomGenerator random, boolean isMember, int maxReplyBytes, String... configuration) {
        this(memory, random, isMember, maxReplyBytes, (_, fakes) -> fakes, configuration);
    }

    private EngineUnderTest(
            Memory memory,
            RandomGenerator random,
            boolean isMember,
            int maxReplyBytes,
            Wiring realParts,
            String... configuration) {
        core = new EngineCore(
                settings(configuration),
                clock,
                (level, line) -> logged.add(line),
                random,
                memory,
                new UnpooledByteBufAllocator(false, true));
        dependencies = new FakeEngineDependencies(core);
        dependencies.isMember = isMember;
        config = inForce(core, dependencies.file);
        if (maxReplyBytes < Integer.MAX_VALUE) {
            core.memoryLimits().use().bufferLimits(new BufferLimits(1 << 20, 1 << 20, maxReplyBytes, true));
        }
        if (isMember) {
            config.belongsToSet();
        }
        core.writePath().propagation().closedWhile(() -> dependencies.isReplica);
        EnginePorts fakes = new EnginePorts(
                dependencies.replication,
                dependencies.snapshots,
                config,
                dependencies.membership,
                dependencies.transfers::add,
                dependencies.process,
                dependencies.serverState,
                List.of(dependencies.part),
                List.of(),
                Optional.empty());
        Client internalClient = new Client(0, new FakeConnection("?:0"), clock.unixMillis());
        wiring = new EngineWiring(core, commands, realParts.parts(core, fakes), internalClient);
        sessions = wiring.sessions();
        engine = sessions.engine();
        applier = wiring.applier();
        scheduler = wiring.scheduler();
        control = wiring.control();
        core.writePath().stream().enableBacklog();
        cursor = core.writePath().stream().cursorAt(1);
    }

    /// Creates an engine that limits a reply to `max` bytes (at least 16 KiB).
    public static EngineUnderTest withReplyBytes(int max, String... configuration) {
        return new EngineUnderTest(new Random(1), false, max, configuration);
    }

    /// Creates an engine that stores its data in `memory`. The caller closes the memory.
    public static EngineUnderTest on(Memory memory, String... configuration) {
        return new EngineUnderTest(memory, new Random(1), false, Integer.MAX_VALUE, configuration);
    }

    /// Creates an engine on the caller's memory without a replication backlog, for the benchmarks in `src/jmh`.
    public static EngineUnderTest withoutHistory(Memory memory) {
        return new EngineUnderTest(memory, new Random(1), false, Integer.MAX_VALUE).stopRecordingStream();
    }

    /// Replaces some of the fakes with real components.
    public interface Wiring {
        EnginePorts parts(EngineCore core, EnginePorts fakes);
    }

    /// Creates an engine with real components. They control the replication backlog, so [#takePropagated] returns
    /// nothing.
    public static EngineUnderTest wired(long seed, Wiring wiring, String... configuration) {
        Memory memory = CheckedMemory.reserve();
        return new EngineUnderTest(memory, new Random(seed), false, Integer.MAX_VALUE, wiring, configuration)
                .stopRecordingStream();
    }

    private EngineUnderTest stopRecordingStream() {
        cursor.close();
        core.writePath().stream().disableBacklog();
        return this;
    }

    private static Settings settings(String... lines) {
        SettingsBuilder builder = new SettingsBuilder();
        try {
            for (ConfigText.Line line : ConfigText.parse("test", List.of(lines))) {
                builder.add(line);
            }
        } catch (ConfigException refused) {
            throw new IllegalArgumentException(refused);
        }
        return builder.settings();
    }

    private static ConfigChanges inForce(EngineCore core, ConfigChanges.ConfigFile file) {
        try {
            return new ConfigChanges(core, Optional.of(file));
        } catch (ConfigException refused) {
            throw new IllegalArgumentException(refused);
        }
    }

    /// Every command that a node has.
    public static CommandTable everyCommand() {
        return AllCommands.table();
    }

    public CommandTable commands() {
        return commands;
    }

    /// Gives the engine a budget of which only about `bytes` are free, because the rest of the process takes the rest.
    public void leaveFree(long bytes) {
        MemoryUse use = core.memoryLimits().use();
        use.budget(MemoryBudget.ofStore(100 << 20));
        long otherBytes =
                use.budget().usableBytes() - core.dataset().keyspace().memory().takenBytes() - bytes;
        use.process(() -> otherBytes);
        advanceTime(1);
    }

    /// Connects a client.
    public ClientUnderTest client() {
        ClientUnderTest client = new ClientUnderTest(this, new FakeConnection("10.0.0.1:" + nextPort++));
        if (!client.isRefused()) {
            clients.add(client);
        }
        return client;
    }

    /// Runs a command as if it had arrived in the replication stream.
    public void fromUpstream(String... words) {
        Client upstream = new Client(99, new FakeConnection("10.9.9.9:6379"), clock.unixMillis());
        upstream.kind(Client.Kind.UPSTREAM);
        fromUpstream(upstream, words);
    }

    public void fromUpstream(Client upstream, String... words) {
        applier.beginBurst();
        applier.apply(upstream, Request.of(words), new RespWriter());
    }

    /// Runs one event-loop iteration without input.
    public void runIteration() {
        scheduler.endOfIteration();
        scheduler.outputIsSent();
        noticeClosed();
    }

    /// Reports closed connections to the engine after the operation that closed them, as the event loop does.
    void noticeClosed() {
        for (ClientUnderTest client : List.copyOf(clients)) {
            if (client.isDisconnected()) {
                clients.remove(client);
                client.disconnect();
            }
        }
    }

    /// Advances the clock, then runs one event-loop iteration.
    public void advanceTime(long millis) {
        clock.advanceMillis(millis);
        runIteration();
    }

    /// Returns the commands appended to the replication stream since it was last read, one line each.
    public List<String> takePropagated() {
        return RequestText.lines(takePropagatedArguments());
    }

    /// Returns the unread commands of the replication stream, each as its arguments.
    private List<byte[][]> takePropagatedArguments() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (ByteBuf block = cursor.next(); block != null; block = cursor.next()) {
            byte[] part = new byte[block.readableBytes()];
            block.readBytes(part);
            block.release();
            bytes.writeBytes(part);
        }
        return RequestText.words(bytes.toByteArray());
    }

    /// Creates a replica and applies the unread replication stream to it. The replica has a different random seed.
    ///
    /// @throws IllegalStateException if the replica cannot apply a command
    public EngineUnderTest replica() {
        EngineUnderTest replica = new EngineUnderTest(new Random(2));
        replica.clock.advanceMillis(clock.unixMillis() - replica.clock.unixMillis());
        replicateTo(replica);
        return replica;
    }

    /// Applies the unread replication stream to an existing node.
    public void replicateTo(EngineUnderTest replica) {
        replica.dependencies.isReplica = true;
        Client upstream = new Client(99, new FakeConnection("10.9.9.9:6379"), clock.unixMillis());
        upstream.kind(Client.Kind.UPSTREAM);
        for (byte[][] words : takePropagatedArguments()) {
            replica.applier.beginBurst();
            UnappliedCommand failed = replica.applier.apply(upstream, Request.of(words), new RespWriter());
            if (failed != null) {
                throw new IllegalStateException("a replica can't apply the history: " + failed);
            }
        }
    }

    /// The digest of the data set, as DEBUG DIGEST returns it.
    public String digest() {
        return DatasetDigest.ofAll(core.dataset().keyspace().reader());
    }

    /// The number of keys that are in a database, expired or not.
    public long stored(int database) {
        return core.dataset().keyspace().database(database).size();
    }
}
