package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class SentinelMachineTest {
    private static final String ONE = "1".repeat(40);
    private static final String OTHER = "2".repeat(40);
    private static final String VOTE = "is-master-down-by-addr 10.0.0.1 6380 ";

    private final World world = World.converged(1, 1, 1, "# a comment", "sentinel deny-scripts-reconfig no");
    private final SimSentinel sentinel = world.sentinels.getFirst();
    private final SimServer master = world.servers.getFirst();

    @Test
    void votes_once_per_epoch_even_across_a_restart() {
        assertThat(sentinel.ask(VOTE + "3 " + ONE)).isEqualTo("[0, " + ONE + ", 3]");
        assertThat(sentinel.ask(VOTE + "3 " + OTHER)).isEqualTo("[0, " + ONE + ", 3]");

        sentinel.restart();

        assertThat(sentinel.ask(VOTE + "3 " + OTHER)).isEqualTo("[0, *, 3]");
        assertThat(sentinel.ask(VOTE + "4 " + OTHER)).isEqualTo("[0, " + OTHER + ", 4]");
    }

    @Test
    void votes_once_per_epoch_for_a_master_monitored_under_two_names() {
        sentinel.ask("monitor alias 10.0.0.1 6380 1");
        world.run(1000);
        assertThat(sentinel.ask("failover alias")).isEqualTo("OK");

        assertThat(sentinel.ask(VOTE + "1 " + OTHER)).isEqualTo("[0, " + SimSentinel.id(sentinel.port) + ", 1]");
    }

    @Test
    void does_not_vote_if_the_vote_cannot_be_persisted() {
        sentinel.diskIsFull = true;

        assertThat(sentinel.ask(VOTE + "3 " + ONE)).isEqualTo("[0, *, 0]");
        assertThat(sentinel.ask("failover m")).startsWith("ERR Failover not started");
    }

    @Test
    void completes_a_failover_after_crashing_right_after_the_promotion() {
        world.servers.get(2).priority = 1;
        sentinel.ask("simulate-failure crash-after-promotion");
        assertThat(sentinel.ask("failover m")).isEqualTo("OK");
        assertThat(sentinel.ask("failover m")).startsWith("INPROG");
        world.run(1000);
        assertThat(sentinel.isUp).isFalse();

        sentinel.restart();
        world.run(12_000);

        assertThat(world.servers).extracting(server -> server.upstream).containsExactly(6382, 6382, 0);
    }

    @Test
    void reconfigures_at_most_parallel_syncs_replicas_at_a_time() {
        world.servers.add(new SimServer(world, 6383, 6380));
        world.run(2000);

        master.kill();
        world.run(3000);

        assertThat(world.traceText())
                .containsSubsequence(
                        "sent slave 6382", "done slave 6382", "sent slave 6383", "done slave 6383", "+failover-end ");
    }

    @Test
    void a_loading_master_is_failed_over_only_after_master_reboot_down_after_period() {
        master.pong = "LOADING";
        master.starts++;
        world.run(5000);
        assertThat(world.traceText()).contains("+reboot").doesNotContain("+sdown");

        sentinel.ask("set m master-reboot-down-after-period 2000");
        world.run(1000);

        assertThat(sentinel.master()).isEqualTo(6381);
    }

    @Test
    void pending_commands_do_not_accumulate_for_an_unresponsive_server() {
        sentinel.ask("debug info-period 100 ping-period 60000 publish-period 60000");
        sentinel.ask("set m down-after-milliseconds 60000");
        world.run(150);

        master.side = 1;
        world.run(3000);

        assertThat(sentinel.ask("master m")).contains("link-pending-commands, 1,");
    }

    @Test
    void a_loading_replica_is_not_promoted() {
        world.servers.get(1).pong = "LOADING";

        master.kill();
        world.run(3000);

        assertThat(sentinel.master()).isEqualTo(6382);
    }

    @Test
    void a_replica_that_answers_ping_with_errors_is_not_promoted() {
        sentinel.ask("set m down-after-milliseconds 30000");
        world.servers.forEach(server -> server.pong = "NOAUTH");

        world.run(1500);

        assertThat(sentinel.ask("failover m")).startsWith("NOGOODSLAVE");
    }

    @Test
    void aborts_a_failover_that_cannot_be_persisted() {
        sentinel.ask("failover m");
        sentinel.diskIsFull = true;

        world.run(12_000);

        assertThat(world.traceText()).contains("-failover-abort-not-saved").doesNotContain("+switch-master");
        assertThat(world.servers).extracting(server -> server.upstream).containsExactly(0, 6380, 6380);
    }

    @Test
    void sends_script_kill_once_to_a_busy_server() {
        world.servers.get(1).pong = "BUSY";

        world.run(6000);

        assertThat(world.traceText()).containsOnlyOnce("6381 SCRIPT KILL");
    }

    @Test
    void sentinel_set_is_atomic_and_redacts_passwords_in_events() {
        assertThat(sentinel.ask("set m quorum 5 parallel-syncs 0")).startsWith("ERR Invalid argument '0'");
        assertThat(sentinel.ask("set m auth-pass se\"cret")).isEqualTo("OK");
        world.run(200);

        assertThat(sentinel.ask("master m")).contains("quorum, 1,");
        assertThat(world.traceText()).contains("auth-pass").doesNotContain("cret");
    }

    @Test
    void the_config_file_keeps_order_and_comments_across_a_rewrite_and_restart() {
        sentinel.ask("set m auth-pass a\"\n#b rename-command CONFIG HIDDEN down-after-milliseconds 7");
        List<String> written = sentinel.file;

        sentinel.restart();
        sentinel.ask("flushconfig");

        assertThat(sentinel.file)
                .isEqualTo(written)
                .startsWith(
                        "sentinel monitor m 10.0.0.1 6380 1",
                        "sentinel down-after-milliseconds m 7",
                        "sentinel failover-timeout m 4000",
                        "# a comment");
    }

    @Test
    void a_config_error_redacts_the_password() {
        assertThatThrownBy(() -> World.converged(1, 1, 1, "sentinel auth-pass other secret"))
                .hasMessage("file line 4: 'sentinel auth-pass ...': No such master with that name");
    }

    @Test
    void sentinel_reset_forgets_a_dead_replica_and_sentinel_remove_closes_all_connections() {
        world.servers.get(2).kill();

        assertThat(sentinel.ask("reset *")).isEqualTo("1");
        world.run(1000);
        assertThat(sentinel.ask("replicas m")).contains("6381").doesNotContain("6382");

        sentinel.ask("remove m");
        world.run(1000);
        assertThat(world.pipes).isEmpty();
    }

    @Test
    void hostnames_are_accepted_only_with_resolve_hostnames_and_returned_only_with_announce_hostnames() {
        assertThat(sentinel.ask("monitor n known 7000 1")).startsWith("ERR Invalid IP");
        sentinel.ask("config set resolve-hostnames yes");
        BooleanSupplier isReady = sentinel.machine.prepare(Subcommand.MONITOR, List.of("n", "known", "7000", "1"));
        assertThat(isReady.getAsBoolean()).isFalse();
        world.run(200);

        assertThat(sentinel.ask("monitor n known 7000 1")).isEqualTo("OK");
        assertThat(sentinel.ask("get-master-addr-by-name n")).isEqualTo("[10.0.0.1, 7000]");
        sentinel.ask("config set announce-hostnames yes");
        assertThat(sentinel.ask("get-master-addr-by-name n")).isEqualTo("[known, 7000]");
    }

    @Test
    void a_hung_reconfig_script_is_killed_and_tried_ten_times() {
        sentinel.ask("debug script-max-runtime 200 script-retry-delay 10");
        sentinel.ask("set m client-reconfig-script /bin/tell");

        sentinel.ask("failover m");
        world.run(15_000);

        assertThat(sentinel.scripts)
                .hasSize(10)
                .extracting(run -> String.join(" ", run.command()))
                .containsOnly("/bin/tell m leader start 10.0.0.1 6380 10.0.0.1 6381");
        assertThat(world.traceText()).contains("-script-timeout").containsOnlyOnce("-script-error /bin/tell 9 0");
    }

    @Test
    void running_and_queued_scripts_are_limited() {
        for (int i = 0; i < 300; i++) {
            sentinel.ask("set m notification-script /bin/tell");
        }
        world.run(200);

        assertThat(sentinel.machine.info())
                .containsEntry("sentinel_running_scripts", "16")
                .containsEntry("sentinel_scripts_queue_length", "256");
        assertThat(sentinel.ask("pending-scripts"))
                .startsWith("[[argv, [/bin/tell, +set, ")
                .contains("running", "scheduled");
    }

    @Test
    void a_long_event_loop_iteration_enters_tilt_and_does_not_count_as_master_silence() {
        for (int request = 1; request <= 30; request++) {
            sentinel.machine.at(world.now + 100L * request).answer(Subcommand.FLUSHCONFIG, List.of());
        }

        assertThat(sentinel.machine.info()).containsEntry("sentinel_tilt", "1");
    }

    @Test
    void resolve_hostnames_cannot_be_disabled_while_a_master_is_unresolved() {
        SimSentinel named = new SimSentinel(
                world, 26390, List.of("sentinel resolve-hostnames yes", "sentinel monitor m unknown 6380 1"));
        world.run(1000);

        assertThat(named.ask("config set resolve-hostnames no"))
                .startsWith("ERR")
                .contains("unknown");

        named.restart();
        assertThat(named.ask("config get resolve-hostnames")).contains("yes");
    }

    @Test
    void a_replica_promoted_by_a_dead_leader_is_preferred_over_a_lagging_one() {
        SimServer ahead = world.servers.get(2);
        ahead.offset = 200;
        master.kill();
        ahead.upstream = 0;

        world.run(5000);

        assertThat(sentinel.master()).isEqualTo(ahead.port);
    }

    @Test
    void failover_prefers_a_lagging_replica_to_a_replica_that_restarted_as_a_master() {
        SimServer stranger = world.servers.get(2);
        stranger.offset = 200;
        master.kill();
        stranger.upstream = 0;
        stranger.start();

        world.run(5000);

        assertThat(sentinel.master()).isEqualTo(6381);
    }

    private SimSentinel withAListFullOfReplicasThatAreGone() {
        sentinel.kill();
        List<String> file = new ArrayList<>(
                List.of("sentinel monitor m 10.0.0.1 6380 1", "sentinel down-after-milliseconds m 1000"));
        for (int i = 0; i < MonitoredMaster.MAX_REPLICAS; i++) {
            file.add("sentinel known-replica m 10.0.0.1 " + (30_000 + i));
        }
        return new SimSentinel(world, 26390, file);
    }

    @Test
    void a_full_replica_list_drops_dead_replicas_to_admit_new_replicas() {
        SimSentinel crowded = withAListFullOfReplicasThatAreGone();
        world.run(4000);

        master.kill();
        world.run(3000);

        assertThat(crowded.master()).isEqualTo(6381);
        assertThat(crowded.ask("master m")).contains("num-slaves, " + MonitoredMaster.MAX_REPLICAS);
    }

    @Test
    void the_old_master_is_demoted_even_if_the_replica_list_is_full() {
        world.servers.get(1).upstream = 0;
        world.servers.get(2).kill();
        SimSentinel crowded = withAListFullOfReplicasThatAreGone();
        world.run(2000);

        crowded.machine.published(Hello.CHANNEL, "10.0.0.9,26379," + OTHER + ",1,m,10.0.0.1,6381,1");
        world.run(20_000);

        assertThat(master.upstream).isEqualTo(6381);
    }

    @Test
    void valkey_directive_names_are_accepted_and_every_unknown_directive_is_reported() {
        assertThatThrownBy(() -> World.converged(
                        1,
                        1,
                        1,
                        "sentinel primary-reboot-down-after-period m 0",
                        "sentinel colour red",
                        "sentinel shape m round"))
                .hasStackTraceContaining("2 errors")
                .hasStackTraceContaining("'sentinel colour ...'")
                .hasStackTraceContaining("'sentinel shape ...'");
    }
}
