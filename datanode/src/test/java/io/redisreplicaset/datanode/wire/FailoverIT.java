package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the FAILOVER command between a standalone master and its replica, with Redis on either side.
@Tag("smoke")
final class FailoverIT {
    private static final String STATE = "master_failover_state";

    @TempDir
    Path directory = Path.of("");

    private interface Scenario {
        void play(Server master, Server replica, Wire toMaster, Wire toReplica) throws IOException;
    }

    private void attached(Pairing pairing, Scenario scenario) throws IOException {
        try (Server master = pairing.master.start(directory, "master", "--repl-ping-replica-period", "3600");
                Server replica = pairing.replica.start(directory, "replica");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            replica.follow(master);
            replica.awaitSyncedWith(master);
            toMaster.callText("SET", "key", "first");
            replica.awaitSyncedWith(master);
            scenario.play(master, replica, toMaster, toReplica);
        }
    }

    /// Redis is the master in one pairing, which proves that the expected replies match those of Redis.
    @ParameterizedTest
    @EnumSource(names = {"NODE_OF_REDIS", "REDIS_OF_NODE"})
    void the_replica_takes_over_with_every_acknowledged_write(Pairing pairing) throws IOException {
        attached(pairing, (master, replica, toMaster, toReplica) -> {
            rejectsInvalidRequests(toMaster, toReplica);
            replica.signal("STOP");
            toMaster.callText("SET", "key", "acknowledged");

            assertThat(toMaster.callText("FAILOVER", "TO", "127.0.0.1", "" + replica.port()))
                    .isEqualTo("OK");
            assertThat(master.info(STATE)).isEqualTo("waiting-for-sync");
            assertThat(toMaster.callText("FAILOVER")).isEqualTo("-ERR FAILOVER already in progress.");
            assertThat(toMaster.callText("REPLICAOF", "NO", "ONE"))
                    .isEqualTo("-ERR REPLICAOF not allowed while failing over.");
            assertThat(toMaster.callText("SYNC")).isEqualTo("-NOMASTERLINK Can't SYNC while failing over");
            toMaster.send("SET", "key", "too late");
            replica.signal("CONT");

            assertThat(toMaster.readText()).startsWith("-READONLY");
            master.awaitSyncedWith(replica);
            assertThat(master.info(STATE)).isEqualTo("no-failover");
            assertThat(toReplica.callText("GETSET", "key", "new")).isEqualTo("acknowledged");
            assertThat(replica.info("sync_full")).isEqualTo("0");
        });
    }

    private static void rejectsInvalidRequests(Wire toMaster, Wire toReplica) {
        assertThat(toReplica.callText("FAILOVER")).isEqualTo("-ERR FAILOVER is not valid when server is a replica.");
        assertThat(toMaster.callText("FAILOVER", "ABORT")).isEqualTo("-ERR No failover in progress.");
        assertThat(toMaster.callText("FAILOVER", "TO", "host")).isEqualTo("-ERR syntax error");
        assertThat(toMaster.callText("FAILOVER", "TIMEOUT", "0"))
                .isEqualTo("-ERR FAILOVER timeout must be greater than 0");
        assertThat(toMaster.callText("FAILOVER", "TO", "host", "1"))
                .isEqualTo("-ERR FAILOVER target HOST and PORT is not a replica.");
        assertThat(toMaster.callText("FAILOVER", "FORCE"))
                .isEqualTo("-ERR FAILOVER with force option requires both a timeout and target HOST and IP.");
    }

    @Test
    void writes_resume_after_a_failover_times_out_is_aborted_or_is_rejected() throws IOException {
        attached(Pairing.REDIS_OF_NODE, (master, replica, toMaster, toReplica) -> {
            toReplica.callText("ACL", "SETUSER", "default", "-psync");
            replica.signal("STOP");
            toMaster.callText("INCR", "count");

            assertThat(toMaster.callText("FAILOVER", "TIMEOUT", "1")).isEqualTo("OK");
            assertThat(toMaster.callText("INCR", "count")).isEqualTo("2");

            toMaster.callText("FAILOVER", "TO", "127.0.0.1", "" + replica.port(), "TIMEOUT", "1", "FORCE");
            master.awaitInfo(STATE, "failover-in-progress");
            assertThat(toMaster.callText("FAILOVER", "ABORT")).isEqualTo("OK");
            assertThat(toMaster.callText("INCR", "count")).isEqualTo("3");

            replica.signal("CONT");
            replica.awaitSyncedWith(master);

            // As in Redis, a write is held only if it arrives before the replica has caught up.
            replica.signal("STOP");
            toMaster.callText("SET", "key", "unreplicated");
            assertThat(toMaster.callText("FAILOVER")).isEqualTo("OK");
            toMaster.send("INCR", "count");
            master.awaitInfo("blocked_clients", "1");
            replica.signal("CONT");
            assertThat(toMaster.readText()).isEqualTo("4");
            assertThat(master.log()).contains("Failover target rejected psync request");
        });
    }

    @Test
    void a_retried_psync_failover_gets_the_same_continue_reply() throws IOException {
        attached(Pairing.NODE_OF_REDIS, (master, replica, toMaster, toReplica) -> {
            String id = master.info("master_replid");
            long next = Long.parseLong(master.info("master_repl_offset")) + 1;
            String lost = toReplica.callText("PSYNC", id, "" + next, "FAILOVER");

            try (Wire again = replica.wire()) {
                assertThat(again.callText("PSYNC", id, "" + (next + 1), "FAILOVER"))
                        .isEqualTo("-ERR PSYNC FAILOVER can't be sent to a master.");
                assertThat(again.callText("PSYNC", id, "" + next, "FAILOVER"))
                        .isEqualTo(lost)
                        .isEqualTo("CONTINUE");
            }
        });
    }

    @Test
    void a_retried_forced_psync_failover_gets_fullresync_again() throws IOException {
        attached(Pairing.NODE_OF_REDIS, (master, replica, toMaster, toReplica) -> {
            String id = master.info("master_replid");
            String ahead = "" + (Long.parseLong(master.info("master_repl_offset")) + 100);
            assertThat(toReplica.callText("PSYNC", id, ahead, "FAILOVER")).startsWith("FULLRESYNC");

            try (Wire again = replica.wire()) {
                assertThat(again.callText("PSYNC", id, ahead, "FAILOVER"))
                        .startsWith("FULLRESYNC " + replica.info("master_replid"));
            }
        });
    }

    @Test
    void a_master_refuses_to_replicate_from_its_own_replica_until_the_replica_is_promoted() throws IOException {
        attached(Pairing.REDIS_OF_NODE, (master, replica, toMaster, toReplica) -> {
            master.follow(replica);
            master.awaitLog("refusing a replication cycle");
            assertThat(master.info("master_link_status")).isEqualTo("down");

            toReplica.callText("REPLICAOF", "NO", "ONE");

            master.awaitSyncedWith(replica);
            assertThat(replica.info("sync_full")).isEqualTo("0");
        });
    }
}
