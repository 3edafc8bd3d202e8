package io.redisreplicaset.datanode.transport.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.TransportKind;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// The fixture of the session tests: a data node whose snapshot has no memory left for writes, and its clients.
abstract class SessionsShortOfMemory {
    static final int MIB = 1 << 20;

    final EngineUnderTest node = new EngineUnderTest();
    final Memory memory = node.core.dataset().keyspace().memory();
    final ClientUnderTest other = node.client();
    final CountingMemory disk = new CountingMemory();
    private final MainEventLoop loop =
            new MainEventLoop(TransportKind.NIO, node.clock, new TlsPolicy(new Settings(), (_, _) -> {}));
    final List<SocketPeer> peers = new ArrayList<>();

    @BeforeEach
    void beginSnapshot() {
        node.core.memoryLimits().use().spill(disk::store);
        node.leaveFree(7 * MIB);
        memory.beginSnapshot(50L * MIB);
        node.core.memoryLimits().writeThrottle().snapshotBegan(node.clock.nanos());
    }

    @AfterEach
    void closingFreesAllBuffers() {
        peers.forEach(peer -> peer.channel.finishAndReleaseAll());
        loop.close();
        assertThat(disk.liveBytes).isZero();
    }

    SocketPeer connect() {
        SocketPeer peer = new SocketPeer(node.sessions, loop);
        peers.add(peer);
        return peer;
    }

    void run() {
        run(30);
    }

    void run(int iterations) {
        for (int i = 0; i < iterations; i++) {
            peers.forEach(SocketPeer::transmit);
            node.advanceTime(10);
        }
    }

    /// Ends the snapshot and the shortage of memory.
    void finish() {
        memory.endSnapshot();
        node.core.memoryLimits().use().process(() -> 0);
        run();
    }
}
