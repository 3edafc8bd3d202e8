package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Compares failovers with the golden files under `sentinel`. Each line has the time, the process's port, and an event
/// or command. After an intended change, regenerate the files with `-Dtraces.rewrite=true` and review the diff.
final class SentinelTraceTest {
    private static void assertTrace(String name, World world) throws IOException {
        Path golden = Path.of("src/test/resources/sentinel", name + ".trace");
        if (Boolean.getBoolean("traces.rewrite")) {
            Files.writeString(golden, world.traceText());
        }
        assertThat(world.traceText()).isEqualTo(Files.readString(golden));
    }

    @Test
    void a_killed_master_is_replaced_by_the_most_up_to_date_replica_and_rejoins() throws IOException {
        World world = World.converged(1, 3, 2);
        world.servers.get(2).offset++;

        world.servers.getFirst().kill();
        world.run(3000);
        world.servers.getFirst().start();
        world.run(12_000);

        assertTrace("killed-master", world);
    }

    @Test
    void a_minority_of_sentinels_never_elects_a_leader() throws IOException {
        World world = World.converged(1, 3, 1);

        world.sentinels.stream().skip(1).forEach(SimSentinel::kill);
        world.servers.getFirst().kill();
        world.run(16_000);

        assertTrace("minority", world);
    }

    @Test
    void another_sentinel_completes_the_failover_if_the_leader_dies() throws IOException {
        World world = World.converged(1, 3, 2);
        world.sentinels.getFirst().ask("simulate-failure crash-after-election");

        world.servers.getFirst().kill();
        world.run(14_000);

        assertTrace("dead-leader", world);
    }

    @Test
    void a_replica_that_ignores_its_promotion_fails_only_one_failover_attempt() throws IOException {
        World world = World.converged(1, 1, 1);
        world.servers.get(1).offset = Long.MAX_VALUE;
        world.servers.get(1).obeys = false;

        world.servers.getFirst().kill();
        world.run(21_000);

        assertTrace("lying-replica", world);
    }

    @Test
    void a_stalled_sentinel_enters_tilt_mode() throws IOException {
        World world = World.converged(1, 1, 1);
        world.servers.forEach(server -> server.priority = 0);

        world.sentinels.getFirst().frozenUntil = world.now + 2500;
        world.servers.getFirst().kill();
        world.run(34_000);

        assertTrace("tilt-and-no-candidate", world);
    }
}
