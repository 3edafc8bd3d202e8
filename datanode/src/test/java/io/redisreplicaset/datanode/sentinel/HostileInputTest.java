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
    void a_malformed_hello_message_does_not_change_the_sentinel_state() {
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
    void a_higher_epoch_from_a_hello_is_adopted_for_the_next_election() {
        master.publish("10.0.0.9,26379," + STRANGER + ",1000000,m,10.0.0.1,6380,0");
        world.run(1000);

        assertFailsOverTo(6381);
        assertThat(world.leaders).containsOnlyKeys(1_000_001L);
    }

    @Test
    void a_failover_announced_with_a_very_high_epoch_is_adopted_and_elections_continue() {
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
    void an_epoch_near_overflow_is_ignored_and_does_not_block_elections() {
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
    void a_huge_info_reply_is_parsed_with_bounded_replica_count_and_cache_size() {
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
    void the_number_of_discovered_sentinels_is_limited() {
        for (int port = 30_000; port < 31_000; port++) {
            sentinel.machine.published(
                    Hello.CHANNEL, "10.0.0.9," + port + "," + SimSentinel.id(port) + ",0,m,10.0.0.1,6380,0");
        }

        assertThat(sentinel.ask("master m")).contains("num-other-sentinels, " + MonitoredMaster.MAX_PEERS);
    }

    @Test
    void a_master_that_lists_itself_in_info_is_not_added_as_its_own_replica() {
        master.infoRewriter = info -> info + "slave9:ip=10.0.0.1,port=6380\r\nslave8:ip=,port=99999\r\nslave7\r\n";

        world.run(15_000);

        assertThat(world.trace).isEmpty();
    }

    @Test
    void a_replica_of_another_master_is_not_promoted_despite_a_higher_offset() {
        world.servers.get(1).offset = 1_000_000;
        world.servers.get(1).infoRewriter = info -> info.replace("master_port:6380", "master_port:7000");

        assertFailsOverTo(6382);
    }

    @Test
    void a_replica_with_a_huge_link_down_time_is_not_promoted() {
        world.servers.get(1).infoRewriter = info -> info + "master_link_down_since_seconds:" + Long.MAX_VALUE;

        assertFailsOverTo(6382);
    }

    @Test
    void a_sentinel_that_finds_its_own_address_among_its_peers_does_not_count_its_vote_twice() {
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
    void a_conflicting_hello_with_an_out_of_range_epoch_suspends_replica_reconfiguration() {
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
