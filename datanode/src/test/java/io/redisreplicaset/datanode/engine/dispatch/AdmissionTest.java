package io.redisreplicaset.datanode.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.FakeEngineDependencies;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which commands the node admits in each state. The checks run in the same order as in Redis.
final class AdmissionTest {
    private static final String MISCONF =
            "-MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk."
                    + " Commands that may modify the data set are disabled, because this instance is configured to report"
                    + " errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the"
                    + " Redis logs for details about the RDB error.";
    private static final String NOREPLICAS = "-NOREPLICAS Not enough good replicas to write.";
    private static final String READONLY = "-READONLY You can't write against a read only replica.";
    private static final String MASTERDOWN =
            "-MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";
    private static final String LOADING = "-LOADING Redis is loading the dataset in memory";

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private void wantReplicas() {
        client.send("CONFIG SET min-replicas-to-write 1");
    }

    @Test
    void an_unauthenticated_client_gets_noauth_before_errors_about_node_state() {
        EngineUnderTest guarded = new EngineUnderTest("requirepass secret");
        guarded.dependencies.failedToSave = true;
        guarded.dependencies.isReplica = true;
        ClientUnderTest stranger = guarded.client();

        assertThat(stranger.send("SET a 1")).isEqualTo("-NOAUTH Authentication required.");
        assertThat(stranger.send("PING")).isEqualTo("-NOAUTH Authentication required.");
        assertThat(stranger.send("NOSUCH")).startsWith("-ERR unknown command");
        assertThat(stranger.send("GET")).startsWith("-ERR wrong number of arguments");
        assertThat(stranger.send("AUTH secret")).isEqualTo("+OK");
        assertThat(stranger.send("SET a 1")).isEqualTo(MISCONF);
    }

    @Test
    void an_unauthenticated_client_is_served_after_requirepass_is_removed() {
        EngineUnderTest guarded = new EngineUnderTest("requirepass secret");
        ClientUnderTest stranger = guarded.client();
        ClientUnderTest knows = guarded.client();
        knows.send("AUTH secret");

        knows.send("CONFIG", "SET", "requirepass", "");

        assertThat(stranger.send("PING")).isEqualTo("+PONG");
    }

    @Test
    void a_client_stays_authenticated_when_the_password_changes() {
        client.send("CONFIG SET requirepass secret");

        assertThat(client.send("PING")).isEqualTo("+PONG");
        assertThat(node.client().send("PING")).isEqualTo("-NOAUTH Authentication required.");
    }

    @Test
    void a_node_that_cannot_save_rejects_writes_and_ping() {
        node.dependencies.failedToSave = true;

        assertThat(client.send("SET a 1")).isEqualTo(MISCONF);
        assertThat(client.send("PING")).isEqualTo(MISCONF);
        assertThat(client.send("GET a")).isEqualTo("nil");
        assertThat(client.send("PUBLISH c m")).isEqualTo(":0");
        assertThat(client.send("ECHO x")).isEqualTo("\"x\"");
    }

    @Test
    void error_precedence_matches_redis() {
        wantReplicas();
        node.dependencies.failedToSave = true;
        node.dependencies.hidesStaleData = true;
        node.core.dataset().state().beginLoading();

        assertThat(client.send("SET a 1")).isEqualTo(MISCONF);
        node.dependencies.failedToSave = false;
        assertThat(client.send("SET a 1")).isEqualTo(NOREPLICAS);
        node.dependencies.isReplica = true;
        assertThat(client.send("SET a 1")).isEqualTo(READONLY);
        client.send("CONFIG SET replica-read-only no");
        assertThat(client.send("SET a 1")).isEqualTo(MASTERDOWN);
        node.dependencies.hidesStaleData = false;
        assertThat(client.send("SET a 1")).isEqualTo(LOADING);
        node.core.dataset().state().endLoading();
        assertThat(client.send("SET a 1")).isEqualTo("+OK");
    }

    @Test
    void a_writable_replica_ignores_min_replicas_to_write() {
        wantReplicas();
        node.dependencies.isReplica = true;
        client.send("CONFIG SET replica-read-only no");

        assertThat(client.send("SET a 1")).isEqualTo("+OK");
    }

    @Test
    void a_replica_accepts_publish() {
        node.dependencies.isReplica = true;

        assertThat(client.send("PUBLISH c m")).isEqualTo(":0");
        assertThat(client.sendPipeline("MULTI", "PUBLISH c m", "EXEC")).isEqualTo("+OK\n+QUEUED\n[:0]");
    }

    @Test
    void the_internal_user_cannot_access_data() {
        EngineUnderTest member = new EngineUnderTest("requirepass secret");
        member.dependencies.isMember = true;
        ClientUnderTest peer = member.client();

        assertThat(peer.send("AUTH replicaset secret")).startsWith("-WRONGPASS");
        assertThat(peer.send("AUTH between-nodes")).startsWith("-WRONGPASS");
        assertThat(peer.send("AUTH replicaset between-nodes")).isEqualTo("+OK");

        assertThat(peer.client().user().name()).isEqualTo("replicaset");
        assertThat(peer.send("PING")).isEqualTo("+PONG");
        assertThat(peer.send("SET a 1"))
                .isEqualTo("-NOPERM User replicaset has no permissions to run the 'set' command");
        assertThat(peer.send("GET a")).startsWith("-NOPERM");
        assertThat(peer.send("PUBLISH c m")).startsWith("-NOPERM");
        assertThat(peer.send("AUTH secret")).isEqualTo("+OK");
        assertThat(peer.send("SET a 1")).isEqualTo("+OK");
    }

    @Test
    void the_internal_user_authenticates_by_challenge_and_response_that_cannot_be_replayed() {
        EngineUnderTest member = new EngineUnderTest("requirepass secret");
        member.dependencies.isMember = true;
        ClientUnderTest peer = member.client();
        LoginCall login = FakeEngineDependencies.PASSWORD.call(peer.connection.localAddress());

        String answer = peer.send(String.join(" ", login.hello()));
        List<String> words = login.proof(answer.substring(1)).orElseThrow();
        String proof = String.join(" ", words);

        assertThat(peer.send("PING")).startsWith("-NOAUTH");
        assertThat(peer.send(proof)).isEqualTo("+OK");
        assertThat(peer.client().user().name()).isEqualTo("replicaset:node");
        assertThat(peer.send(proof)).as("a second time").startsWith("-WRONGPASS");

        ClientUnderTest other = member.client();
        assertThat(other.send(proof)).as("without a hello").startsWith("-WRONGPASS");
        other.send(String.join(" ", login.hello()));
        assertThat(other.send(proof)).as("replayed after the same hello").startsWith("-WRONGPASS");
        assertThat(other.send("PING")).startsWith("-NOAUTH");
    }

    @Test
    void a_login_challenge_allows_only_one_attempt() {
        EngineUnderTest member = new EngineUnderTest("requirepass secret");
        member.dependencies.isMember = true;
        ClientUnderTest peer = member.client();
        LoginCall login = FakeEngineDependencies.PASSWORD.call(peer.connection.localAddress());
        String answer = peer.send(String.join(" ", login.hello()));

        assertThat(peer.send("AUTH replicaset PROOF-1 " + "0".repeat(64))).startsWith("-WRONGPASS");

        List<String> proof = login.proof(answer.substring(1)).orElseThrow();
        assertThat(peer.send(String.join(" ", proof))).startsWith("-WRONGPASS");
    }

    @Test
    void a_malformed_internal_login_is_rejected() {
        node.dependencies.isMember = true;

        assertThat(client.send("AUTH replicaset HELLO-1 short"))
                .isEqualTo("-ERR AUTH replicaset HELLO-1: the nonce must be 32 hex digits");
        assertThat(client.send("AUTH replicaset my password"))
                .isEqualTo("-ERR AUTH replicaset: expected HELLO-1 or PROOF-1 after the user name");
        assertThat(client.send("AUTH other HELLO-1 short")).isEqualTo("-ERR syntax error");
    }

    @Test
    void a_standalone_node_has_no_internal_user() {
        assertThat(client.send("AUTH replicaset between-nodes")).startsWith("-WRONGPASS");
        assertThat(client.send("AUTH replicaset HELLO-1 " + "0".repeat(32))).isEqualTo("-ERR syntax error");
    }

    @Test
    void clients_cannot_publish_to_the_reserved_epoch_channel() {
        String refusal = "-ERR Channel __replicaset__:epoch is reserved for the epoch markers of the set."
                + " Clients cannot publish to it";

        assertThat(client.send("PUBLISH __replicaset__:epoch forged")).isEqualTo(refusal);
        assertThat(client.sendPipeline("MULTI", "PUBLISH __replicaset__:epoch forged", "EXEC"))
                .isEqualTo("+OK\n+QUEUED\n[" + refusal + "]");
        assertThat(node.takePropagated()).isEmpty();
        assertThat(client.send("SUBSCRIBE __replicaset__:epoch"))
                .isEqualTo("[\"subscribe\", \"__replicaset__:epoch\", :1]");
        node.fromUpstream("PUBLISH", "__replicaset__:epoch", "true");
        assertThat(client.received()).isEqualTo("[\"message\", \"__replicaset__:epoch\", \"true\"]");
    }

    @Test
    void a_stale_replica_rejects_get_and_ping_with_masterdown_but_answers_role_and_config_get() {
        node.dependencies.isReplica = true;
        node.dependencies.hidesStaleData = true;

        assertThat(client.send("GET a")).isEqualTo(MASTERDOWN);
        assertThat(client.send("PING")).isEqualTo(MASTERDOWN);
        assertThat(client.send("CONFIG GET hz")).isEqualTo("[\"hz\", \"10\"]");
        assertThat(client.send("ROLE")).isEqualTo("[]");
        assertThat(client.send("SELECT 1")).isEqualTo("+OK");
    }

    @Test
    void a_loading_node_still_answers_status_commands() {
        node.core.dataset().state().beginLoading();

        assertThat(client.send("GET a")).isEqualTo(LOADING);
        assertThat(client.send("PING")).isEqualTo(LOADING);
        assertThat(client.send("ECHO a")).isEqualTo("\"a\"");
        assertThat(client.send("LASTSAVE")).isEqualTo(":1700000000");
        assertThat(client.sendPipeline("MULTI", "ECHO a", "EXEC")).isEqualTo("+OK\n+QUEUED\n[\"a\"]");
    }

    @Test
    void exec_with_a_queued_read_fails_with_masterdown_on_a_stale_replica() {
        client.sendPipeline("MULTI", "GET a");
        node.dependencies.isReplica = true;
        node.dependencies.hidesStaleData = true;

        assertThat(client.send("EXEC"))
                .isEqualTo("-EXECABORT Transaction discarded because of: " + MASTERDOWN.substring(1));
        assertThat(client.send("EXEC")).isEqualTo("-ERR EXEC without MULTI");
    }

    @Test
    void exec_with_a_queued_write_fails_with_readonly_after_demotion() {
        client.sendPipeline("MULTI", "SET a 1", "GET a");
        node.dependencies.isReplica = true;

        assertThat(client.send("EXEC"))
                .isEqualTo("-EXECABORT Transaction discarded because of: " + READONLY.substring(1));
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_read_only_transaction_succeeds_after_demotion() {
        client.sendPipeline("MULTI", "GET a");
        node.dependencies.isReplica = true;

        assertThat(client.send("EXEC")).isEqualTo("[nil]");
    }

    @Test
    void exec_fails_with_execabort_if_the_node_started_loading_after_multi() {
        client.sendPipeline("MULTI", "GET a");
        node.core.dataset().state().beginLoading();

        assertThat(client.send("EXEC"))
                .isEqualTo("-EXECABORT Transaction discarded because of: " + LOADING.substring(1));
    }

    @Test
    void a_replica_connection_that_accesses_the_keyspace_is_disconnected() {
        client.client().kind(Client.Kind.REPLICA);

        for (String command : new String[] {"GET a", "SET a 1", "PUBLISH c m", "DBSIZE"}) {
            // A reply would corrupt the replication stream, so the node closes the link and logs the error.
            client.send(command);
            assertThat(node.logged.removeLast())
                    .endsWith("disconnecting it: -ERR Replica can't interact with the keyspace");
        }
    }

    @Test
    void replicated_writes_bypass_readonly_misconf_and_masterdown_checks() {
        node.dependencies.isReplica = true;
        node.dependencies.failedToSave = true;
        node.dependencies.hidesStaleData = true;

        node.fromUpstream("SET", "a", "1");

        assertThat(node.stored(0)).isEqualTo(1);
    }

    @Test
    void an_upstream_cannot_send_admin_commands() {
        node.dependencies.isReplica = true;
        for (String command : new String[] {
            "REPLICAOF NO ONE", "CONFIG SET hz 20", "SHUTDOWN", "DEBUG SEGFAULT", "CLIENT KILL TYPE normal",
            "SUBSCRIBE c", "WAIT 1 0", "MONITOR", "SAVE", "INFO"
        }) {
            node.fromUpstream(command.split(" "));
        }

        assertThat(node.dependencies.recordedCalls).isEmpty();
        assertThat(node.core.diagnostics().stats().errorReplies()).isEqualTo(10);
        assertThat(client.send("CONFIG GET hz")).isEqualTo("[\"hz\", \"10\"]");
    }

    @Test
    void a_delayed_write_does_not_block_reads_and_runs_once_writes_are_allowed_again() {
        node.dependencies.verdict = new WriteVerdict.Park();

        assertThat(client.send("SET a 1")).isEmpty();
        assertThat(node.client().send("GET a")).isEqualTo("nil");
        assertThat(node.client().send("PING")).isEqualTo("+PONG");

        node.dependencies.verdict = new WriteVerdict.Execute();
        node.runIteration();
        assertThat(client.received()).isEqualTo("+OK");
        assertThat(client.connection.resumed).isEqualTo(1);
    }

    @Test
    void a_master_without_a_quorum_rejects_set_and_publish_but_serves_get() {
        node.dependencies.verdict = new WriteVerdict.Refuse("NOQUORUM writes are closed");

        assertThat(client.send("SET a 1")).isEqualTo("-NOQUORUM writes are closed");
        assertThat(client.sendPipeline("MULTI", "SET a 1", "EXEC"))
                .isEqualTo("+OK\n-NOQUORUM writes are closed\n"
                        + "-EXECABORT Transaction discarded because of previous errors.");
        assertThat(client.send("GET a")).isEqualTo("nil");
        assertThat(client.send("PUBLISH c m")).isEqualTo("-NOQUORUM writes are closed");
    }

    @Test
    void a_managed_replica_accepts_publish_while_writes_are_rejected() {
        node.dependencies.isReplica = true;
        node.dependencies.verdict = new WriteVerdict.Refuse("READONLY no");

        assertThat(client.send("PUBLISH c m")).isEqualTo(":0");
    }

    @Test
    void a_delayed_read_does_not_block_ping_and_runs_once_reads_are_allowed_again() {
        node.dependencies.readsAreParked = true;

        assertThat(client.send("GET a")).isEmpty();
        assertThat(node.client().send("PING")).isEqualTo("+PONG");
        ClientUnderTest third = node.client();
        assertThat(third.sendPipeline("MULTI", "GET a")).isEqualTo("+OK");
        assertThat(third.client().isBlocked()).isTrue();

        node.dependencies.readsAreParked = false;
        node.runIteration();
        assertThat(client.received()).isEqualTo("nil");
        assertThat(third.received()).isEqualTo("+QUEUED");
    }

    @Test
    void async_loading_serves_reads_but_rejects_replicaof_bgsave_and_aof_changes() {
        node.core.dataset().loadProgress().reached(0);

        assertThat(client.send("GET key")).isEqualTo("nil");
        assertThat(client.send("REPLICAOF NO ONE")).startsWith("-LOADING");
        assertThat(client.send("BGSAVE")).startsWith("-LOADING");
        assertThat(client.send("CONFIG SET appendonly no")).startsWith("-LOADING");
    }

    private void loadBriefly() {
        node.core.dataset().state().beginLoading();
        node.core.dataset().loadProgress().reached(0);
        node.core.dataset().loadProgress().brief(true);
    }

    @Test
    void a_brief_load_delays_commands_instead_of_returning_a_loading_error() {
        ClientUnderTest sentinel = node.client();
        loadBriefly();

        assertThat(client.send("GET key")).isEmpty();
        assertThat(sentinel.sendPipeline("MULTI", "SLAVEOF NO ONE")).isEqualTo("+OK");
        assertThat(node.client().send("ECHO there")).contains("there");
        node.runIteration();
        assertThat(client.received()).isEmpty();

        node.core.dataset().state().endLoading();
        node.core.dataset().loadProgress().finish();
        node.core.dataset().loadProgress().brief(false);
        node.runIteration();
        assertThat(client.received()).isEqualTo("nil");
        assertThat(sentinel.received()).isEqualTo("+QUEUED");
    }

    @Test
    void a_delayed_command_gets_a_loading_error_if_the_load_takes_long() {
        loadBriefly();
        assertThat(client.send("GET key")).isEmpty();

        node.core.dataset().loadProgress().brief(false);
        node.runIteration();

        assertThat(client.received()).isEqualTo(LOADING);
    }
}
