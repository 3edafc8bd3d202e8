package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.port.ClientService;
import io.redisreplicaset.datanode.engine.snapshot.Saves;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.LoadedHistory;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;

/// A member of `set-1` and its engine, just started on an empty disk. Disk tasks run only when the test runs them.
final class MemberUnderTest {
    private static final long SECOND = 1_000_000_000L;

    final EngineUnderTest engine = new EngineUnderTest();
    final ManualDiskWorker disk = new ManualDiskWorker();
    final FakeReplication replication = new FakeReplication();
    final List<String> dropped = new ArrayList<>();
    final List<NodeMeta> written = new ArrayList<>();
    final ReplicaSetMember member;

    /// The error with which writes of `node.meta` fail; empty if they succeed.
    String refusal = "";

    /// The error of the last RDB save; empty if it succeeded.
    String lastSaveError = "";

    MemberUnderTest() {
        this(true);
    }

    /// Creates a member that has not loaded its data yet.
    static MemberUnderTest loading() {
        return new MemberUnderTest(false);
    }

    private MemberUnderTest(boolean isLoaded) {
        MembershipConfig config = new MembershipConfig("set-1", "cache-0", false, false, false, 2 * SECOND, 2 * SECOND);
        member = new ReplicaSetMember(engine.core, config, new InternalPassword("between-nodes", new Random(1)));
        var memory = new ReplicaSetMember.MemberDisk(this::store, disk, Runnable::run);
        member.connect(new ReplicaSetMember.Ports(
                memory, replication, _ -> {}, (_, _, _) -> {}, new ClientsUnderTest(), new SavesUnderTest()));
        engine.dependencies.isMember = true;
        engine.dependencies.replicaset = member.control()::run;
        if (isLoaded) {
            member.boot(Optional.empty(), LoadedHistory.nothing());
            disk.run();
        }
    }

    String nodeId() {
        return member.status().orElseThrow().nodeId();
    }

    private void store(NodeMeta meta) throws IOException {
        if (!refusal.isEmpty()) {
            throw new IOException(refusal);
        }
        written.add(meta);
    }

    /// Connects a client that is authenticated as the internal user, so it may send REPLICASET commands.
    ClientUnderTest coordinator() {
        ClientUnderTest client = engine.client();
        client.send("AUTH replicaset between-nodes");
        return client;
    }

    /// Runs one event-loop iteration.
    void runIteration() {
        member.endOfIteration(engine.clock.nanos());
        engine.runIteration();
    }

    private final class SavesUnderTest implements Saves {
        @Override
        public void save() {}

        @Override
        public BooleanSupplier saveSoon() {
            return () -> true;
        }

        @Override
        public String lastError() {
            return lastSaveError;
        }

        @Override
        public boolean stopsWrites() {
            return !lastError().isEmpty();
        }

        @Override
        public int savedPercent() {
            return 100;
        }
    }

    private final class ClientsUnderTest implements ClientService {
        @Override
        public void dropClients(String error) {
            dropped.add(error);
        }

        @Override
        public void dropBlockedClients(String error) {
            engine.wiring.roleChange().dropBlockedClients(error);
        }

        @Override
        public void handOffToNextMaster() {
            engine.wiring.roleChange().handOffToNextMaster();
        }
    }
}
