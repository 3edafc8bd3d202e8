package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ElectionRuleTest {
    private static VoterGroup group(int writeQuorum, int... ordinals) {
        return new VoterGroup(
                IntStream.of(ordinals)
                        .mapToObj(i -> new Voter("disk-" + i, "cache-" + i))
                        .toList(),
                writeQuorum);
    }

    private static Set<String> disks(int... ordinals) {
        return Set.copyOf(
                IntStream.of(ordinals).mapToObj(ordinal -> "disk-" + ordinal).toList());
    }

    private static ElectionRule promisedBy(Durability durability, int... intact) {
        return new ElectionRule(durability, disks(intact), disks(intact), Set.of(), false, Optional.empty());
    }

    private static boolean isEnough(ElectionRule rule, VoterGroup... groups) {
        return rule.lacking(List.of(groups)).isEmpty();
    }

    @Test
    void quorum_mode_needs_enough_votes_to_overlap_every_write_quorum() {
        assertThat(isEnough(promisedBy(Durability.QUORUM, 1), group(2, 0, 1, 2)))
                .isFalse();
        assertThat(isEnough(promisedBy(Durability.QUORUM, 1, 2), group(2, 0, 1, 2)))
                .isTrue();

        assertThat(isEnough(promisedBy(Durability.QUORUM, 2), group(3, 0, 1, 2)))
                .isTrue();
        assertThat(isEnough(promisedBy(Durability.QUORUM, 1, 2), group(1, 0, 1, 2)))
                .isFalse();
    }

    @Test
    void reports_how_many_voters_are_missing() {
        assertThat(promisedBy(Durability.QUORUM, 1).lacking(List.of(group(2, 0, 1, 2))))
                .contains("2 intact of 3 voters are needed, 1 available");
    }

    @Test
    void the_vote_of_a_node_that_may_have_lost_writes_does_not_count() {
        ElectionRule rule =
                new ElectionRule(Durability.QUORUM, disks(1), disks(1, 2), Set.of(), false, Optional.empty());

        assertThat(isEnough(rule, group(2, 0, 1, 2))).isFalse();
    }

    @Test
    void quorum_mode_elects_no_master_if_every_voter_may_have_lost_writes() {
        ElectionRule rule =
                new ElectionRule(Durability.QUORUM, Set.of(), disks(0, 1), disks(2), false, Optional.empty());

        assertThat(isEnough(rule, group(2, 0, 1, 2))).isFalse();
    }

    @Test
    void the_vote_of_a_non_voter_does_not_count() {
        assertThat(isEnough(promisedBy(Durability.QUORUM, 1, 7), group(2, 0, 1, 2)))
                .isFalse();
    }

    @Test
    void a_voter_change_needs_a_quorum_of_both_the_old_and_the_new_voters() {
        VoterGroup before = group(2, 0, 1, 2);
        VoterGroup after = group(2, 1, 2);

        assertThat(isEnough(promisedBy(Durability.QUORUM, 1), after)).isTrue();
        assertThat(isEnough(promisedBy(Durability.QUORUM, 1), before, after)).isFalse();
        assertThat(isEnough(promisedBy(Durability.QUORUM, 1, 2), before, after)).isTrue();
    }

    @Test
    void the_vote_of_the_latest_master_alone_decides_an_election_if_it_never_restarted() {
        ElectionRule rule = new ElectionRule(Durability.QUORUM, disks(0), disks(0), Set.of(), true, Optional.empty());

        assertThat(isEnough(rule, group(2, 0, 1, 2), group(3, 0, 1, 2, 3))).isTrue();
    }

    @Test
    void async_mode_needs_a_majority_of_votes() {
        assertThat(isEnough(promisedBy(Durability.ASYNC, 1), group(2, 0, 1, 2))).isFalse();
        assertThat(isEnough(promisedBy(Durability.ASYNC, 1, 2), group(2, 0, 1, 2)))
                .isTrue();
        assertThat(isEnough(promisedBy(Durability.ASYNC, 1, 2), group(3, 0, 1, 2, 3, 4)))
                .isFalse();
    }

    @Test
    void async_mode_needs_only_one_vote_of_two() {
        assertThat(isEnough(promisedBy(Durability.ASYNC, 1), group(2, 0, 1))).isTrue();
        assertThat(isEnough(promisedBy(Durability.ASYNC), group(2, 0, 1))).isFalse();
        assertThat(isEnough(promisedBy(Durability.ASYNC, 0), group(1, 0))).isTrue();
    }

    @Test
    void async_mode_elects_once_every_voter_has_voted_or_lost_its_disk() {
        ElectionRule allThere =
                new ElectionRule(Durability.ASYNC, Set.of(), disks(0, 1, 2), Set.of(), false, Optional.empty());
        ElectionRule oneGone =
                new ElectionRule(Durability.ASYNC, Set.of(), disks(1, 2), disks(0), false, Optional.empty());
        ElectionRule oneAway =
                new ElectionRule(Durability.ASYNC, Set.of(), disks(1, 2), Set.of(), false, Optional.empty());

        assertThat(isEnough(allThere, group(2, 0, 1, 2))).isTrue();
        assertThat(isEnough(oneGone, group(2, 0, 1, 2))).isTrue();
        assertThat(isEnough(oneAway, group(2, 0, 1, 2))).isFalse();
    }

    @Test
    void no_master_is_elected_if_all_disks_are_lost() {
        ElectionRule rule =
                new ElectionRule(Durability.ASYNC, Set.of(), Set.of(), disks(0, 1, 2), false, Optional.empty());

        assertThat(isEnough(rule, group(2, 0, 1, 2))).isFalse();
    }
}
