package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.port.AcceptedSocket;
import io.redisreplicaset.datanode.engine.port.ProcessMemory;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// With a budget of 128 MiB, sockets always get 4 MiB, and about 60 MiB while nothing else takes memory.
final class SocketBudgetTest {
    private static final long MIB = 1 << 20;

    private final EngineUnderTest node = new EngineUnderTest("maxmemory-policy allkeys-lru");
    private final Set<AcceptedSocket> open =
            node.core.memoryLimits().pressure().sockets().open();
    private long heapBytes;
    private long otherSocketBytes;

    private final class Socket implements AcceptedSocket {
        private final @Nullable ClientUnderTest owner;
        private final long mib;
        private final boolean isSlow;
        long refillMib;

        Socket(@Nullable ClientUnderTest owner, long mib, boolean isSlow) {
            this.owner = owner;
            this.mib = mib;
            this.isSlow = isSlow;
            open.add(this);
        }

        @Override
        public Optional<Client> client() {
            return Optional.ofNullable(owner).map(ClientUnderTest::client);
        }

        @Override
        public String remoteAddress() {
            return "10.0.0.1:5";
        }

        @Override
        public long kernelBytes() {
            return mib * MIB;
        }

        @Override
        public long refillBytes() {
            return refillMib * MIB;
        }

        @Override
        public boolean isSlowReader() {
            return isSlow;
        }

        @Override
        public void reset() {
            open.remove(this);
        }
    }

    SocketBudgetTest() {
        node.core.memoryLimits().use().budget(MemoryBudget.ofStore(128 * MIB));
        node.core.memoryLimits().use().process(new ProcessMemory() {
            @Override
            public long usedBytes() {
                return heapBytes + socketBytes();
            }

            @Override
            public boolean chargesSockets() {
                return true;
            }

            @Override
            public long socketBytes() {
                return otherSocketBytes
                        + open.stream().mapToLong(AcceptedSocket::kernelBytes).sum();
            }
        });
    }

    @Test
    void above_the_limit_the_largest_slow_reader_is_closed_and_no_evict_clients_go_last() {
        ClientUnderTest slow = node.client();
        ClientUnderTest favoured = node.client();
        favoured.send("CLIENT NO-EVICT on");
        Socket _ = new Socket(slow, 19, true);
        Socket[] kept = {new Socket(node.client(), 21, false), new Socket(favoured, 20, true), new Socket(null, 3, true)
        };

        node.advanceTime(1);

        assertThat(open).containsExactlyInAnyOrder(kept);
        assertThat(slow.isDisconnected()).isTrue();
        assertThat(node.logged).anyMatch(line -> line.contains("its socket buffers take " + 19 * MIB + " bytes"));
        assertThat(favoured.send("INFO")).contains("mem_sockets:" + 44 * MIB, "evicted_clients:1");
    }

    @Test
    void a_forwarded_client_is_closed_once_the_rest_of_the_process_needs_the_memory() {
        Socket forwarded = new Socket(null, 40, true);
        node.advanceTime(1000);
        assertThat(open).containsExactly(forwarded);

        heapBytes = 60 * MIB;
        node.advanceTime(1000);

        assertThat(open).isEmpty();
    }

    @Test
    void a_client_with_unread_requests_is_closed_only_when_memory_runs_out() {
        Socket sender = new Socket(node.client(), 100, false);
        node.advanceTime(1);
        assertThat(open).containsExactly(sender);

        heapBytes = 25 * MIB;
        node.advanceTime(1);

        assertThat(open).isEmpty();
    }

    @Test
    void sockets_that_belong_to_no_client_cost_neither_keys_nor_clients() {
        ClientUnderTest writer = node.client();
        writer.send("SET k v");
        Socket small = new Socket(node.client(), 1, true);
        otherSocketBytes = 123 * MIB;

        node.advanceTime(1000);

        assertThat(writer.send("EXISTS k")).isEqualTo(":1");
        assertThat(open).containsExactly(small);
    }

    @Test
    void flushes_wait_once_the_unmeasured_output_could_fill_the_limit() {
        SocketBudget budget = node.core.memoryLimits().pressure().sockets();
        node.advanceTime(1);
        assertThat(budget.reserve(70 * MIB)).isTrue();
        assertThat(budget.reserve(MIB)).isFalse();

        otherSocketBytes = 70 * MIB;
        node.advanceTime(10);
        assertThat(budget.reserve(MIB)).as("the trickle above the limit").isTrue();
        node.advanceTime(1);
        assertThat(budget.reserve(MIB)).isFalse();

        otherSocketBytes = 0;
        node.advanceTime(1);
        assertThat(budget.reserve(MIB)).isTrue();
    }

    @Test
    void flushed_output_that_the_kernel_has_not_taken_yet_delays_further_flushes() {
        SocketBudget budget = node.core.memoryLimits().pressure().sockets();
        assertThat(budget.reserve(70 * MIB)).isTrue();
        Socket reading = new Socket(node.client(), 1, false);
        reading.refillMib = 70;

        node.advanceTime(1);
        assertThat(budget.reserve(MIB)).as("the trickle above the limit").isTrue();
        assertThat(budget.reserve(MIB)).isFalse();
        assertThat(open).containsExactly(reading);

        reading.refillMib = 0;
        node.advanceTime(10);
        assertThat(budget.reserve(MIB)).isTrue();
        assertThat(budget.reserve(MIB)).isTrue();
    }

    @Test
    void a_slow_reader_is_closed_before_its_socket_can_refill_beyond_the_limit() {
        assertThat(node.core.memoryLimits().pressure().sockets().reserve(70 * MIB))
                .isTrue();
        new Socket(node.client(), 1, true).refillMib = 70;

        node.advanceTime(1);

        assertThat(open).isEmpty();
    }

    @Test
    void no_replica_is_dropped_while_an_io_thread_closes_a_slow_reader() {
        AtomicInteger drops = new AtomicInteger();
        node.core.memoryLimits().pressure().dropsReplicasBy(() -> drops.incrementAndGet() == 1);
        Socket _ = new Socket(null, 70, true);
        otherSocketBytes = 125 * MIB;

        node.advanceTime(1);
        otherSocketBytes = 0;
        node.advanceTime(10);

        assertThat(open).isEmpty();
        assertThat(drops).hasValue(0);
    }
}
