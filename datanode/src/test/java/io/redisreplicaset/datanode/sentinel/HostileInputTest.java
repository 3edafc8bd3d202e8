package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HostileInputTest {
    private static final String STRANGER = "f".repeat(40);

    private final World world = World.converged(1, 3, 2);
    private final SimServer master = world.servers.getFirst();
    private final SimSentinel sentinel = world.sentinels.getFirst();

    private void assertFailsOverTo(int port) {
        master.kill();
        world.run(15_000);
        assertThat(world.sentinels).extracting(SimSentinel::master).containsOnly(port);
    }

    @Test
    void a_malformed_hello_changes_nothing() {
        List<String> sound = List.of("10.0.0.9", "26379", STRANGER, "5", "m", "10.0.0.9", "7000", "5");
        List<String> before = sentinel.file;

        for (int at = 0; at < sound.size(); at++) {
            for (String word :
                    List.of("", "-1", "a b", "a,b", "x\nsentinel myid", "\0", "9".repeat(300), "x".repeat(1 << 20))) {
                List<String> words = new ArrayList<>(sound);
                words.set(at, word);
                master.publish(String.join(",", words));
            }
        }
        world.run(1000);

        assertThat(Hello.parse(String.join(",", sound))).isPresent();
        assertThat(world.trace).isEmpty();
        assertThat(sentinel.file).isEqualTo(before);
    }

    @Test
    void a_sentinel_of_a_future_epoch_is_followed_and_the_next_election_counts_on_from_there() {
        master.publish("10.0.0.9,26379," + STRANGER + ",1000000,m,10.0.0.1,6380,0");
        world.run(1000);

        assertFailsOverTo(6381);
        assertThat(world.leaders).containsOnlyKeys(1_000_001L);
    }

    @Test
    void a_failover_that_others_made_in_a_far_epoch_is_followed_at_once_and_the_next_one_counts_on() {
        long far = 1L << 61;
        world.servers.get(2).upstream = 0;

        master.publish("10.0.0.9,26379," + STRANGER + "," + (far + 1) + ",m,10.0.0.1,6382," + (far + 1));
        world.run(12_000);

        assertThat(world.servers).extracting(server -> server.upstream).containsExactly(6382, 6382, 0);
        world.servers.get(2).kill();
        world.run(15_000);
        assertThat(world.leaders).containsOnlyKeys(far + 2);
    }

    @Test
    void an_epoch_that_leaves_no_room_to_count_on_neither_wins_nor_stops_elections() {
        for (long epoch : List.of(Long.MAX_VALUE, SentinelContext.LAST_EPOCH)) {
            master.publish("10.0.0.9,26379," + STRANGER + "," + epoch + ",m,10.0.0.9,7000," + epoch);
            assertThat(sentinel.ask("is-master-down-by-addr 10.0.0.1 6380 " + epoch + " " + STRANGER))
                    .isEqualTo("[0, *, 0]");
        }
        world.run(3000);

        assertThat(sentinel.master()).isEqualTo(6380);
        assertFailsOverTo(6381);
    }

    @Test
    void info_of_a_megabyte_is_read_and_only_so_much_of_it_is_kept() {
        String flood = IntStream.range(30_000, 60_000)
                .mapToObj(port -> "slave1:ip=10.0.0.9,port=" + port + ",state=online\r\n")
                .collect(Collectors.joining());
        master.infoRewriter = info -> flood + info;

        world.run(1200);

        assertThat(flood).hasSizeGreaterThan(1 << 20);
        assertThat(sentinel.ask("master m")).contains("flags, master,", "num-slaves, " + MonitoredMaster.MAX_REPLICAS);
        assertThat(sentinel.ask("info-cache m")).hasSizeLessThan(100_000);
        assertFailsOverTo(6381);
    }

    @Test
    void a_flood_of_sentinels_has_an_end() {
        for (int port = 30_000; port < 31_000; port++) {
            sentinel.machine.published(
                    Hello.CHANNEL, "10.0.0.9," + port + "," + SimSentinel.id(port) + ",0,m,10.0.0.1,6380,0");
        }

        assertThat(sentinel.ask("master m")).contains("num-other-sentinels, " + MonitoredMaster.MAX_PEERS);
    }

    @Test
    void a_master_that_lists_itself_is_not_its_own_replica() {
        master.infoRewriter = info -> info + "slave9:ip=10.0.0.1,port=6380\r\nslave8:ip=,port=99999\r\nslave7\r\n";

        world.run(15_000);

        assertThat(world.trace).isEmpty();
    }

    @Test
    void the_offset_of_a_replica_that_follows_a_stranger_does_not_count() {
        world.servers.get(1).offset = 1_000_000;
        world.servers.get(1).infoRewriter = info -> info.replace("master_port:6380", "master_port:7000");

        assertFailsOverTo(6382);
    }

    @Test
    void a_replica_whose_link_has_been_down_for_ever_is_not_promoted() {
        world.servers.get(1).infoRewriter = info -> info + "master_link_down_since_seconds:" + Long.MAX_VALUE;

        assertFailsOverTo(6382);
    }

    @Test
    void a_sentinel_that_has_the_address_of_a_former_peer_does_not_count_its_own_vote_twice() {
        world.sentinels.get(1).kill();
        world.sentinels.get(2).kill();
        sentinel.file = sentinel.file.stream()
                .map(line -> line.replace(" 26381 ", " 26380 "))
                .toList();
        sentinel.restart();
        world.run(1000);

        master.kill();
        world.run(15_000);

        assertThat(world.traceText()).contains("+try-failover");
        assertThat(world.leaders).isEmpty();
    }

    @Test
    void while_others_name_another_master_in_an_epoch_out_of_reach_no_server_is_converted() {
        SimServer theirs = world.servers.get(1);
        theirs.upstream = 0;
        long far = SentinelContext.LAST_EPOCH;

        for (int second = 0; second < 30; second++) {
            theirs.publish("10.0.0.9,26379," + STRANGER + "," + far + ",m,10.0.0.1,6381," + far);
            world.run(1000);
        }
        assertThat(theirs.upstream).isZero();

        world.run(30_000);
        assertThat(theirs.upstream).isEqualTo(6380);
    }
}
