package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.NodeControl.SaveOnExit;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.SnapshotControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyMigration;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.ProcessControl;
import io.redisreplicaset.datanode.engine.port.ServerState;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/// Fakes of the engine's dependencies. Tests set their state through the fields, and read the engine's calls from a
/// list.
public final class FakeEngineDependencies {
    /// The replica set's internal password, used if the node is a member.
    public static final InternalPassword PASSWORD = new InternalPassword("between-nodes", new Random(1));

    private final EngineCore core;
    public final List<String> recordedCalls = new ArrayList<>();

    /// The MIGRATE transfers that the engine has started.
    public final List<KeyMigration> transfers = new ArrayList<>();

    public boolean isReplica;
    public boolean isMember;
    public boolean relaysSource;
    public boolean failedToSave;
    public boolean hidesStaleData;
    public boolean isShuttingDown;
    public boolean knowsUpstream;
    public int replicasWithEverything;

    /// The highest replication offset that the fake replicas have acknowledged.
    public long ackedOffset = Long.MAX_VALUE;

    /// The number of calls to `replicasAt`.
    public int replicasCounted;

    public long taskDueInNanos = Long.MAX_VALUE;

    /// The replica set's decision on writes: execute, hold or reject.
    public WriteVerdict verdict = new WriteVerdict.Execute();
    public boolean readsAreParked;
    public List<String> fileLines = new ArrayList<>();
    public boolean fileIsBroken;

    /// The handler of REPLICASET. By default it replies that the node belongs to no set.
    public Consumer<Invocation> replicaset = _ -> {
        throw new ErrorReply("ERR This node belongs to no set");
    };

    FakeEngineDependencies(EngineCore core) {
        this.core = core;
    }

    final ConfigChanges.ConfigFile file = new ConfigChanges.ConfigFile() {
        @Override
        public List<String> read() throws java.io.IOException {
            if (fileIsBroken) {
                throw new java.io.IOException("disk on fire");
            }
            return fileLines;
        }

        @Override
        public void write(List<String> lines) {
            fileLines = lines;
        }
    };

    final ServerState serverState = new ServerState() {
        @Override
        public boolean isLoading() {
            return core.dataset().state().isLoading();
        }

        @Override
        public boolean isLoadingSnapshot() {
            return core.dataset().loadProgress().isUnderWay();
        }

        @Override
        public boolean isReplica() {
            return isReplica;
        }

        @Override
        public boolean replicaIsReadOnly() {
            return core.env().settings().isOn(Directives.REPLICA_READ_ONLY);
        }

        @Override
        public boolean hidesStaleData() {
            return hidesStaleData;
        }

        @Override
        public boolean failedToSave() {
            return failedToSave;
        }

        @Override
        public boolean lacksGoodReplicas() {
            return core.env().settings().getLong(Directives.MIN_REPLICAS_TO_WRITE) > replicasWithEverything;
        }

        @Override
        public DataGate gate() {
            return gate;
        }
    };

    private final DataGate gate = new DataGate() {
        @Override
        public long writesOpenUntilNanos() {
            return verdict instanceof WriteVerdict.Execute && !readsAreParked ? Long.MAX_VALUE : Long.MIN_VALUE;
        }

        @Override
        public WriteVerdict verdict(long nowNanos) {
            return verdict;
        }

        @Override
        public WriteVerdict readVerdict(long nowNanos) {
            return readsAreParked ? new WriteVerdict.Park() : new WriteVerdict.Execute();
        }

        @Override
        public boolean relaysSource() {
            return relaysSource;
        }
    };

    final EventLoopTask part = new EventLoopTask() {
        @Override
        public void tick(long nowNanos) {
            recordedCalls.add("tick");
        }

        @Override
        public void onClientDisconnected(Client client) {
            recordedCalls.add("client gone");
        }

        @Override
        public long nanosUntilNextRun(long nowNanos) {
            return taskDueInNanos;
        }
    };

    final ReplicationControl replication = new ReplicationControl() {
        @Override
        public long maxLagBytes() {
            return 0;
        }

        @Override
        public boolean isReplica() {
            return isReplica;
        }

        @Override
        public boolean producesStream() {
            return !isReplica;
        }

        @Override
        public void recordKeepalive(Client replica) {
            recordedCalls.add("heard from a replica");
        }

        @Override
        public boolean follow(String host, int port) {
            recordedCalls.add("follow " + host + " " + port);
            return knowsUpstream;
        }

        @Override
        public void promote() {
            recordedCalls.add("promote");
        }

        @Override
        public void failover(Invocation invocation) {
            recordedCalls.add("failover");
            invocation.reply().ok();
        }

        @Override
        public boolean isFailingOver() {
            return false;
        }

        @Override
        public void sync(Invocation invocation) {
            recordedCalls.add("sync");
            invocation.client().kind(Client.Kind.REPLICA);
        }

        @Override
        public void replconf(Invocation invocation) {
            recordedCalls.add("replconf");
        }

        @Override
        public void role(RespWriter reply) {
            reply.array(0);
        }

        @Override
        public long offset() {
            return core.writePath().stream().offset();
        }

        @Override
        public int replicasSyncedTo(long offset) {
            return 0;
        }

        @Override
        public int replicasAt(long offset) {
            replicasCounted++;
            return offset <= ackedOffset ? replicasWithEverything : 0;
        }

        @Override
        public void flushStream() {}

        @Override
        public boolean offerStream(Occasion occasion, long nowNanos) {
            return false;
        }

        @Override
        public void verify(Invocation in) {
            throw new UnsupportedOperationException("the fake replication computes no digests");
        }

        @Override
        public void requestAcks() {
            recordedCalls.add("acks");
        }

        @Override
        public void replicate(byte[]... arguments) {
            recordedCalls.add("replicate " + arguments.length);
        }

        @Override
        public void changeId() {
            recordedCalls.add("new id");
        }

        @Override
        public void forceFullSync() {
            recordedCalls.add("disown history");
        }
    };

    final SnapshotControl snapshots = new SnapshotControl() {
        @Override
        public String cancelSave() {
            return "Background saving cancelled";
        }

        @Override
        public void saveNow() {
            recordedCalls.add("save");
        }

        @Override
        public String saveUrgently(boolean schedule, boolean isInTransaction) {
            return saveInBackground(schedule, isInTransaction);
        }

        @Override
        public String saveInBackground(boolean schedule, boolean isInTransaction) {
            recordedCalls.add("bgsave" + (schedule ? " schedule" : "") + (isInTransaction ? " in transaction" : ""));
            return "Background saving started";
        }

        @Override
        public void awaitFlushSave() {}

        @Override
        public void allRemoved() {
            recordedCalls.add("all removed");
        }

        @Override
        public void dataIsReplaced() {
            recordedCalls.add("data replaced");
        }

        @Override
        public boolean failedToSave() {
            return failedToSave;
        }

        @Override
        public void failOnRequest() {
            recordedCalls.add("fail save");
        }

        @Override
        public long lastSaveSeconds() {
            return 1_700_000_000L;
        }
    };

    final MembershipControl membership = new MembershipControl() {
        @Override
        public boolean isMember() {
            return isMember;
        }

        @Override
        public Optional<InternalPassword> password() {
            return isMember ? Optional.of(PASSWORD) : Optional.empty();
        }

        @Override
        public void run(Invocation invocation) {
            replicaset.accept(invocation);
        }
    };

    final ProcessControl process = new ProcessControl() {
        @Override
        public void shutdown(SaveOnExit save, boolean withoutWaiting, boolean force) {
            recordedCalls.add("shutdown " + save + (withoutWaiting ? " now" : "") + (force ? " force" : ""));
            isShuttingDown = true;
        }

        @Override
        public void shutdownAfterScript() {
            recordedCalls.add("shutdown after the script");
        }

        @Override
        public boolean abortShutdown() {
            boolean was = isShuttingDown;
            isShuttingDown = false;
            return was;
        }

        @Override
        public void abandon() {
            recordedCalls.add("abandon");
        }

        @Override
        public void crash() {
            recordedCalls.add("crash");
        }

        @Override
        public boolean isShuttingDown() {
            return isShuttingDown;
        }

        @Override
        public void reload(boolean save, boolean flush, boolean merge) {
            recordedCalls.add("reload" + (save ? " save" : "") + (flush ? " flush" : "") + (merge ? " merge" : ""));
        }
    };
}
