package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.PeerStatus;
import io.redisreplicaset.datanode.membership.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SentinelEmulationTest {
    private final SentinelEmulation emulation = new SentinelEmulation(new SentinelEmulation.Facts("kv", 20_000, 2000));
    private List<String> voters = List.of("a", "b", "c");

    private static PeerStatus peer(String host, String role, long epoch, boolean connected) {
        return new PeerStatus(new PeerAddress(host, host, 6379), host, connected, 0, epoch, role, epoch, 0, 0, false);
    }

    private List<String> observe(Role role, long epoch, long promised, boolean isCutOff, PeerStatus... peers) {
        MembershipStatus status = new MembershipStatus(
                "set",
                "a",
                "kv-0",
                role,
                promised,
                "",
                epoch,
                epoch,
                1,
                voters,
                2,
                0,
                0,
                0,
                true,
                false,
                Optional.empty(),
                false,
                false,
                false,
                List.of(peers));
        return emulation.update(status, new SentinelEmulation.Self(new Address("a", 6379), isCutOff, 0, 0)).stream()
                .map(each -> each.event() + " " + each.payload())
                .toList();
    }

    private String ask(Subcommand subcommand) {
        return emulation.answer(subcommand, List.of("kv")).asText();
    }

    @Test
    void publishes_a_failover_as_sentinel_events() {
        PeerStatus dead = peer("b", "master", 1, false);
        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, true), peer("c", "replica", 1, true));

        assertThat(observe(Role.REPLICA, 1, 1, false, dead, peer("c", "replica", 1, true)))
                .containsExactly("+sdown master kv b 6379");
        assertThat(observe(Role.REPLICA, 2, 2, false, dead, peer("c", "master", 2, true)))
                .containsExactly(
                        "+new-epoch 2",
                        "+switch-master kv b 6379 c 6379",
                        "+slave slave a:6379 a 6379 @ kv c 6379",
                        "+slave slave b:6379 b 6379 @ kv c 6379",
                        "+sdown slave b:6379 b 6379 @ kv c 6379");
        assertThat(observe(Role.REPLICA, 2, 2, false, peer("b", "replica", 2, true), peer("c", "master", 2, true)))
                .containsExactly("-sdown slave b:6379 b 6379 @ kv c 6379");
        assertThat(ask(Subcommand.SENTINELS)).contains("ip, b, port, 26379", "ip, c, port, 26379");
    }

    @ParameterizedTest
    @CsvSource({"0, 1999, 1999, false", "0, 2000, 0, true", "0, 0, 2000, true", "9000, 0, 9500, false"})
    void a_replica_that_is_busy_or_stalled_for_the_detection_timeout_is_down(
            long masterBusyMillis, long busyMillis, long stalledMillis, boolean isDown) {
        var master = new PeerStatus(
                new PeerAddress("b", "b", 6379), "b", true, 0, 1, "master", 1, masterBusyMillis, 0, false);
        var replica = new PeerStatus(
                new PeerAddress("c", "c", 6379), "c", true, 0, 1, "replica", 1, busyMillis, stalledMillis, false);

        List<String> events = observe(Role.REPLICA, 1, 1, false, master, replica);

        assertThat(events.contains("+sdown slave c:6379 c 6379 @ kv b 6379")).isEqualTo(isDown);
        assertThat(ask(Subcommand.REPLICAS)).contains("runid, c, flags, " + (isDown ? "s_down,slave," : "slave,"));
    }

    @Test
    void the_master_port_is_announced_for_the_master_but_never_for_replicas() {
        emulation.announceMasterAt(-1);
        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, true), peer("c", "replica", 1, true));

        assertThat(observe(Role.REPLICA, 2, 2, false, peer("b", "replica", 2, true), peer("c", "master", 2, true)))
                .containsExactly(
                        "+new-epoch 2",
                        "+switch-master kv b 6378 c 6378",
                        "+slave slave a:6379 a 6379 @ kv c 6378",
                        "+slave slave b:6379 b 6379 @ kv c 6378");
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[c, 6378]");
        assertThat(ask(Subcommand.MASTER)).contains("ip, c, port, 6378");
        assertThat(ask(Subcommand.MASTERS)).contains("ip, c, port, 6378");
        assertThat(ask(Subcommand.REPLICAS))
                .contains("ip, a, port, 6379", "ip, b, port, 6379", "master-host, c, master-port, 6378")
                .doesNotContain("ip, c,");
        assertThat(emulation.info().get("master0")).contains("address=c:6378");
    }

    @Test
    void during_a_switchover_a_replica_announces_the_master_port_of_the_old_master() {
        PeerStatus other = peer("c", "replica", 1, true);
        emulation.announceMasterAt(-1);
        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, true), other);

        observe(Role.REPLICA, 1, 2, false, peer("b", "master", 1, true), other);
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).as("not fenced yet").isEmpty();

        observe(Role.REPLICA, 1, 2, false, peer("b", "fenced", 1, true), other);
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[b, 6378]");
        assertThat(ask(Subcommand.MASTERS)).contains("ip, b, port, 6378", "flags, master,");

        observe(Role.REPLICA, 1, 2, false, peer("b", "fenced", 1, false), other);
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).as("unreachable").isEmpty();

        emulation.announceMasterAt(0);
        observe(Role.REPLICA, 1, 2, false, peer("b", "fenced", 1, true), other);
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).as("its own port").isEmpty();
    }

    @Test
    void a_fenced_master_announces_its_own_master_port_unless_it_is_partitioned() {
        PeerStatus replica = peer("b", "replica", 1, true);
        emulation.announceMasterAt(-1);
        observe(Role.MASTER, 1, 1, false, replica);

        observe(Role.MASTER, 1, 1, true, replica);
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();

        observe(Role.FENCED, 1, 2, false, replica);
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[a, 6378]");

        observe(Role.FENCED, 1, 2, false, peer("b", "replica", 1, false));
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();
    }

    @Test
    void a_change_of_the_announced_port_publishes_switch_master() {
        PeerStatus master = peer("b", "master", 1, true);
        emulation.announceMasterAt(-1);
        observe(Role.REPLICA, 1, 1, false, master);

        emulation.announceMasterAt(0);

        assertThat(observe(Role.REPLICA, 1, 1, false, master)).contains("+switch-master kv b 6378 b 6379");
        assertThat(observe(Role.REPLICA, 1, 1, false, master)).isEmpty();
    }

    @Test
    void does_not_announce_a_master_older_than_the_promised_epoch() {
        observe(Role.REPLICA, 1, 2, false, peer("b", "master", 1, true));

        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();
    }

    @Test
    void a_master_of_an_older_epoch_is_never_announced_again() {
        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, true), peer("c", "replica", 2, true));
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();

        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, true));

        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();
    }

    @Test
    void a_peer_with_an_implausibly_high_epoch_is_ignored() {
        PeerStatus master = peer("b", "master", 1, true);

        observe(Role.REPLICA, 1, 1, false, master, peer("c", "master", 2_000_000_000, true));

        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[b, 6379]");
    }

    @Test
    void a_partitioned_master_does_not_announce_itself() {
        observe(Role.MASTER, 1, 1, false, peer("b", "replica", 1, true));
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[a, 6379]");
        assertThat(ask(Subcommand.CKQUORUM)).startsWith("OK 2 usable");

        observe(Role.MASTER, 1, 1, true, peer("b", "replica", 1, false));

        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();
        assertThat(ask(Subcommand.CKQUORUM)).startsWith("NOQUORUM 1 usable");
    }

    @Test
    void a_partitioned_replica_announces_no_master() {
        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, false), peer("c", "replica", 1, true));
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[b, 6379]");

        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, false), peer("c", "replica", 1, false));
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();

        observe(Role.REPLICA, 1, 1, false, peer("b", "master", 1, true), peer("c", "replica", 1, false));
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[b, 6379]");
    }

    @Test
    void a_replica_does_not_announce_a_master_in_a_minority_partition() {
        voters = List.of("a", "b", "c", "d", "e");
        PeerStatus master = peer("b", "master", 1, true);
        observe(Role.REPLICA, 1, 1, false, master, peer("c", "replica", 1, true));
        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[b, 6379]");

        observe(Role.REPLICA, 1, 1, false, master, peer("c", "replica", 1, false));

        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEmpty();
    }

    @Test
    void a_new_replica_without_a_voter_list_announces_the_reachable_master() {
        voters = List.of();

        observe(Role.REPLICA, 0, 0, false, peer("b", "master", 1, true));

        assertThat(ask(Subcommand.GET_MASTER_ADDR_BY_NAME)).isEqualTo("[b, 6379]");
    }
}
