package io.redisreplicaset.datanode.engine.shutdown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.NodeControl.SaveOnExit;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotsOnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ShutdownTest {
    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private final List<String> done = new ArrayList<>();
    private final List<ShutdownParticipants.Replica> replicas = new ArrayList<>();
    private final FakeMember member = new FakeMember();
    private final ProcessExit exit = new ProcessExit() {
        @Override
        public void exit(int code) {
            done.add("exit " + code);
        }

        @Override
        public void halt(int code) {
            done.add("halt " + code);
        }
    };
    private final ShutdownParticipants participants = new ShutdownParticipants(
            enabled -> done.add(enabled ? "hold" : "go on"),
            new ShutdownParticipants.Replicas() {
                @Override
                public List<ShutdownParticipants.Replica> attached() {
                    return replicas;
                }

                @Override
                public void flushStream() {
                    isFlushedBeforeSave = !Files.exists(disk.file());
                }

                @Override
                public void requestAcks() {
                    done.add("getack");
                }
            },
            member,
            new ShutdownParticipants.ProxiedClients() {
                @Override
                public void end(boolean enabled) {
                    isDrainingProxiedClients = enabled;
                }

                @Override
                public boolean areDrained() {
                    return proxiedClients == 0;
                }
            });
    private TerminationGrace grace = new TerminationGrace(30);
    private long usedBytes;
    private int proxiedClients;
    private boolean isFlushedBeforeSave;
    private boolean isDrainingProxiedClients;
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);
    private Shutdown shutdown = shutdown();

    private final class FakeMember implements ShutdownParticipants.Member {
        boolean isMember;
        boolean isMaster;
        boolean hasReplica = true;
        boolean canSave = true;
        boolean mustRestart;

        @Override
        public boolean mustRestart() {
            return mustRestart;
        }

        @Override
        public boolean isMember() {
            return isMember;
        }

        @Override
        public void requestShutdown() {
            done.add("ask for relief");
        }

        @Override
        public void cancelShutdown() {
            if (isMember) {
                done.add("stay");
            }
        }

        @Override
        public boolean mayGetSuccessor() {
            return hasReplica;
        }

        @Override
        public boolean needsSuccessor() {
            return isMaster;
        }

        @Override
        public void stop() {
            done.add("leave the set");
            if (!canSave) {
                throw new IllegalStateException("the data could not be saved: disk full");
            }
        }
    }

    private Shutdown shutdown() {
        return new Shutdown(
                node.core.env(),
                node.core.dataset().state(),
                node.core.dataset().loadProgress(),
                node.core.writePath(),
                node.loads,
                disk.snapshots,
                disk.disk,
                participants,
                exit,
                grace,
                () -> usedBytes,
                () -> false);
    }

    @BeforeEach
    void a_node_with_data_and_a_save_point() {
        disk = new SnapshotsOnDisk(node, directory);
        shutdown = shutdown();
        node.set(0, "a", "1");
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
    }

    private void runIteration() {
        shutdown.endOfIteration(node.clock.nanos());
    }

    @Test
    void a_member_that_must_reload_its_files_exits_once_without_saving() {
        member.isMember = true;
        member.mustRestart = true;

        shutdown.tick(0);
        shutdown.tick(0);

        assertThat(done).containsExactly("exit 1");
        assertThat(disk.file()).doesNotExist();
    }

    @Test
    void shutdown_with_save_points_saves_the_rdb_and_exits_with_status_0() throws IOException {
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        assertThat(done).containsExactly("hold", "hold", "exit 0");
        assertThat(disk.loaded()).isEqualTo(node.digest());
        assertThat(node.logged)
                .containsExactly(
                        "User requested shutdown...",
                        "Saving the final RDB snapshot before exiting.",
                        "DB saved on disk",
                        "Redis is now ready to exit, bye bye...");
    }

    @Test
    void replicas_get_the_deferred_writes_before_the_final_save() {
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, true, false);

        assertThat(isFlushedBeforeSave).isTrue();
        assertThat(disk.file()).exists();
    }

    @Test
    void saving_on_exit_follows_save_points_and_the_save_and_nosave_options() {
        node.settings.set(Directives.SAVE, List.of());
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        assertThat(disk.file()).doesNotExist();
        shutdown = shutdown();
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        shutdown.shutdown(SaveOnExit.NEVER, false, false);
        assertThat(disk.file()).doesNotExist();
        shutdown = shutdown();
        node.settings.set(Directives.SAVE, List.of());
        shutdown.shutdown(SaveOnExit.ALWAYS, false, false);
        assertThat(disk.file()).exists();
    }

    @Test
    void waits_for_a_lagging_replica_to_catch_up() {
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 1, "online"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        runIteration();
        assertThat(done).containsExactly("hold", "getack");
        assertThat(shutdown.isShuttingDown()).isTrue();
        assertThat(serverInfo()).startsWith("shutdown_in_milliseconds:9");
        assertThat(shutdown.nanosUntilNextRun(node.clock.nanos())).isBetween(9_000_000_000L, 10_000_000_000L);
        replicas.set(0, new ShutdownParticipants.Replica("10.0.0.2:6379", 0, 0, "online"));
        runIteration();
        assertThat(done).endsWith("exit 0");
        assertThat(node.logged)
                .contains(
                        "Waiting for replicas before shutting down.",
                        "1 of 1 replicas are in sync when shutting down.");
        assertThat(node.logged.toString()).doesNotContain("Lagging");
    }

    @Test
    void exits_at_the_shutdown_timeout_and_logs_lagging_replicas() {
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        replicas.add(new ShutdownParticipants.Replica("10.0.0.3:6379", 0, 0, "online"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        node.clock.advanceMillis(9_900);
        runIteration();
        assertThat(done).doesNotContain("exit 0");
        node.clock.advanceMillis(200);
        runIteration();
        assertThat(done).endsWith("exit 0");
        assertThat(node.logged)
                .contains(
                        "Lagging replica 10.0.0.2:6379 reported offset 5 behind master, lag=3, state=online.",
                        "1 of 2 replicas are in sync when shutting down.");
    }

    @Test
    void shutdown_now_does_not_wait_for_replicas() {
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, true, false);
        assertThat(done).containsExactly("hold", "exit 0");
    }

    @Test
    void a_failed_save_aborts_the_shutdown() throws IOException {
        Files.createDirectories(disk.file().resolve("x"));
        assertThatThrownBy(() -> shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false))
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("ERR Errors trying to SHUTDOWN. Check logs.");
        assertThat(done).endsWith("go on").doesNotContain("exit 0");
        assertThat(shutdown.isShuttingDown()).isFalse();
        assertThat(node.logged)
                .contains(
                        "Error trying to save the DB, can't exit.",
                        "Errors trying to shut down the server. Check the logs for more information.");
        shutdown.shutdown(SaveOnExit.NEVER, false, false);
        assertThat(done).endsWith("exit 0");
    }

    @Test
    void a_failed_save_after_waiting_for_replicas_aborts_the_shutdown() throws IOException {
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        Files.createDirectories(disk.file().resolve("x"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        replicas.clear();
        runIteration();
        assertThat(done).endsWith("go on").doesNotContain("exit 0");
        assertThat(shutdown.isShuttingDown()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shutdown_nosave_does_not_resurrect_flushed_data(boolean hasSaveBegun) throws IOException {
        node.set(0, "a", "1");
        disk.snapshots.save();
        node.core.dataset().dropData();
        disk.snapshots.allRemoved();
        disk.runIterationsWithBusyDisk(hasSaveBegun ? 1 : 0);

        shutdown.shutdown(SaveOnExit.NEVER, false, false);

        assertThat(done).endsWith("exit 0");
        assertThat(disk.loaded()).isEqualTo(new SnapshotFixture().digest());
    }

    @Test
    void shutdown_force_exits_despite_a_failed_save() throws IOException {
        Files.createDirectories(disk.file().resolve("x"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, true);
        assertThat(done).endsWith("exit 0");
        assertThat(node.logged).contains("Error trying to save the DB. Exit anyway.");
    }

    /// Otherwise the coordinator would keep looking for a successor, and never choose this node as master again.
    @Test
    void shutdown_abort_withdraws_the_switchover_request() {
        member.isMember = true;
        member.isMaster = true;
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);

        assertThat(shutdown.abortShutdown()).isTrue();

        assertThat(done).containsExactly("ask for relief", "stay", "go on");
    }

    @Test
    void a_client_cannot_abort_the_sigterm_shutdown_of_a_managed_node() {
        member.isMember = true;
        shutdown.signalled("SIGTERM");

        assertThatThrownBy(shutdown::abortShutdown).hasMessageContaining("has received SIGTERM");
    }

    @Test
    void shutdown_abort_succeeds_only_while_a_shutdown_is_pending() {
        assertThat(shutdown.abortShutdown()).isFalse();
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        assertThat(shutdown.abortShutdown()).isTrue();
        runIteration();
        assertThat(done).containsExactly("hold", "getack", "go on");
        assertThat(node.logged.getLast()).isEqualTo("Shutdown manually aborted.");
        assertThat(shutdown.isShuttingDown()).isFalse();
    }

    /// While the shutdown waits for the node's own replicas, a full sync from its master starts replacing the data.
    @Test
    void an_incomplete_full_sync_that_begins_during_shutdown_is_not_saved() throws IOException {
        member.isMember = true;
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        node.core.dataset().state().beginLoading();
        replicas.clear();
        runIteration();

        assertThat(done).endsWith("exit 0").doesNotContain("leave the set");
    }

    @Test
    void a_loading_node_exits_without_overwriting_its_rdb_file() throws IOException {
        Files.writeString(disk.file(), "the old file");
        node.core.dataset().state().beginLoading();
        shutdown.shutdown(SaveOnExit.ALWAYS, false, false);
        assertThat(done).endsWith("exit 0");
        assertThat(disk.file()).hasContent("the old file");
    }

    @Test
    void cancels_a_running_bgsave_and_removes_its_temp_file() throws IOException {
        disk.snapshots.saveInBackground(false, false);
        node.snapshotRunner.runSome(0);
        assertThat(disk.temporaries()).hasSize(1);
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        disk.runIterations(1);
        assertThat(disk.temporaries()).isEmpty();
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void a_managed_master_waits_for_a_switchover_before_exiting() {
        member.isMember = true;
        member.isMaster = true;
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        runIteration();
        // Writes are not paused yet: the switchover lets the successor catch up.
        assertThat(done).containsExactly("ask for relief");
        member.isMaster = false;
        runIteration();
        assertThat(done).containsExactly("ask for relief", "hold", "hold", "leave the set", "exit 0");
    }

    private void terminateMaster() {
        member.isMember = true;
        member.isMaster = true;
        shutdown.signalled("SIGTERM");
        shutdown.tick(node.clock.nanos());
    }

    /// Returns the seconds until the exit, or `limit`.
    private int runSeconds(int limit) {
        int seconds = 0;
        while (seconds < limit && !done.contains("exit 0")) {
            node.clock.advanceMillis(1000);
            runIteration();
            seconds++;
        }
        return seconds;
    }

    @ParameterizedTest
    @CsvSource({"30, 0, 25", "30, 500, 15", "90, 500, 75", "30, 5000, 10", ", 0, 10"})
    void a_master_stops_waiting_for_a_switchover_in_time_to_save_within_the_termination_grace_period(
            String graceSeconds, long mib, int waitedSeconds) throws ConfigException {
        grace = TerminationGrace.parse(graceSeconds);
        usedBytes = mib << 20;
        shutdown = shutdown();
        terminateMaster();

        assertThat(runSeconds(100)).isEqualTo(waitedSeconds);
    }

    @Test
    void a_master_exits_as_soon_as_a_late_switchover_completes() {
        terminateMaster();
        runSeconds(15);
        member.isMaster = false;

        assertThat(runSeconds(100)).isOne();
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "15, 1"})
    void the_wait_for_a_switchover_is_extended_only_while_a_replica_is_connected(
            int secondsWithReplica, int secondsWithout) {
        terminateMaster();
        runSeconds(secondsWithReplica);
        member.hasReplica = false;

        assertThat(runSeconds(100)).isEqualTo(secondsWithout);
    }

    @Test
    void an_explicit_shutdown_timeout_limits_the_switchover_wait_even_if_it_equals_the_default() {
        node.settings.set(Directives.SHUTDOWN_TIMEOUT_SECONDS, 10L);
        terminateMaster();

        assertThat(runSeconds(100)).isEqualTo(10);
    }

    @Test
    void after_the_switchover_wait_times_out_shutdown_does_not_wait_for_replicas_or_proxied_clients() {
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        proxiedClients = 1;
        terminateMaster();
        runSeconds(20);
        shutdown.signalled("SIGTERM");
        runSeconds(7);
        runIteration();

        assertThat(done).endsWith("leave the set", "exit 0");
    }

    @Test
    void the_error_for_an_invalid_grace_period_names_the_variable_and_its_value() {
        assertThatThrownBy(() -> TerminationGrace.parse("30s"))
                .hasMessageContainingAll(TerminationGrace.VARIABLE, "'30s'");
    }

    @Test
    void a_master_exits_even_if_no_replica_takes_over() {
        member.isMember = true;
        member.isMaster = true;
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        node.clock.advanceMillis(10_001);
        runIteration();
        assertThat(done).containsExactly("ask for relief", "hold", "getack");
        node.clock.advanceMillis(10_001);
        runIteration();
        assertThat(done).endsWith("leave the set", "exit 0");
    }

    @Test
    void proxied_clients_are_drained_before_exit() {
        member.isMember = true;
        proxiedClients = 1;
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        runIteration();
        assertThat(isDrainingProxiedClients).isTrue();
        assertThat(done).containsExactly("hold");
        proxiedClients = 0;
        runIteration();
        assertThat(done).endsWith("leave the set", "exit 0");
    }

    @Test
    void draining_proxied_clients_times_out_after_five_seconds() {
        proxiedClients = 1;
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        node.clock.advanceMillis(4_900);
        runIteration();
        assertThat(done).doesNotContain("exit 0");
        node.clock.advanceMillis(200);
        runIteration();
        assertThat(done).endsWith("exit 0");
    }

    @Test
    void shutdown_abort_stops_draining_proxied_clients() {
        proxiedClients = 1;
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        assertThat(shutdown.abortShutdown()).isTrue();
        assertThat(isDrainingProxiedClients).isFalse();
    }

    @Test
    void a_managed_node_saves_without_save_points_unless_nosave_is_given() {
        node.settings.set(Directives.SAVE, List.of());
        member.isMember = true;
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        assertThat(done).containsExactly("hold", "hold", "leave the set", "exit 0");
        done.clear();
        shutdown = shutdown();
        shutdown.shutdown(SaveOnExit.NEVER, false, false);
        assertThat(done).containsExactly("hold", "hold", "exit 0");
    }

    @Test
    void a_managed_node_exits_with_status_1_if_its_save_fails() {
        member.isMember = true;
        member.canSave = false;
        shutdown.shutdown(SaveOnExit.BY_SAVE_POINTS, false, false);
        assertThat(done).endsWith("leave the set", "exit 1");
        assertThat(node.logged)
                .contains("Error trying to save the DB. Exit anyway: the data could not be saved: disk full");
    }

    @Test
    void sigterm_starts_the_shutdown_at_the_next_tick() {
        shutdown.signalled("SIGTERM");
        assertThat(done).isEmpty();
        assertThat(node.logged).containsExactly("Received SIGTERM scheduling shutdown...");
        shutdown.tick(0);
        assertThat(done).endsWith("exit 0");
    }

    @Test
    void sigint_uses_the_shutdown_on_sigint_options() throws ConfigException {
        replicas.add(new ShutdownParticipants.Replica("10.0.0.2:6379", -5, 3, "online"));
        node.settings.apply(node.settings.check(Directives.SHUTDOWN_ON_SIGINT, List.of("nosave now")));

        shutdown.signalled("SIGINT");
        shutdown.tick(0);

        assertThat(done).containsExactly("hold", "exit 0");
        assertThat(disk.file()).doesNotExist();
    }

    @Test
    void a_shutdown_requested_during_a_script_is_deferred_and_can_be_aborted_until_it_starts() {
        member.isMember = true;
        shutdown.shutdownAfterScript();
        assertThat(shutdown.abortShutdown()).isTrue();
        shutdown.tick(0);
        assertThat(shutdown.isShutdownPending()).isFalse();

        shutdown.shutdownAfterScript();
        assertThat(done).isEmpty();
        shutdown.tick(0);

        assertThat(done).endsWith("leave the set", "exit 0");
    }

    @Test
    void a_managed_node_saves_on_sigterm_even_if_nosave_is_configured() throws ConfigException {
        member.isMember = true;
        node.settings.apply(node.settings.check(Directives.SHUTDOWN_ON_SIGTERM, List.of("nosave")));

        shutdown.signalled("SIGTERM");
        shutdown.tick(0);

        assertThat(done).endsWith("leave the set", "exit 0");
    }

    @Test
    void a_second_sigint_ends_the_process_at_once() throws IOException {
        disk.snapshots.saveInBackground(false, false);
        node.snapshotRunner.runSome(0);
        shutdown.signalled("SIGINT");
        assertThat(disk.temporaries()).hasSize(1);
        shutdown.signalled("SIGINT");
        assertThat(done).containsExactly("halt 1");
        assertThat(disk.temporaries()).isEmpty();
        assertThat(node.logged.getLast()).isEqualTo("You insist... exiting now.");
    }

    @Test
    void shutdown_abort_right_after_sigterm_keeps_the_node_running() {
        shutdown.signalled("SIGTERM");
        assertThat(shutdown.abortShutdown()).isTrue();
        shutdown.tick(0);
        assertThat(done).isEmpty();
    }

    @Test
    void sigint_after_a_failed_save_retries_the_shutdown() throws IOException {
        Files.createDirectories(disk.file().resolve("x"));
        shutdown.signalled("SIGINT");
        shutdown.tick(0);
        assertThat(node.logged).contains("Error trying to save the DB, can't exit.");
        Files.delete(disk.file().resolve("x"));
        Files.delete(disk.file());
        shutdown.signalled("SIGINT");
        shutdown.tick(0);
        assertThat(done).endsWith("exit 0");
    }

    @Test
    void a_crash_halts_with_status_139() {
        shutdown.crash();
        assertThat(done).containsExactly("halt 139");
    }

    private String serverInfo() {
        StringBuilder text = new StringBuilder();
        shutdown.describe("server", new InfoLines(text));
        return text.toString();
    }
}
