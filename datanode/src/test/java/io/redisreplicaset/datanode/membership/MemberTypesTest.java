package io.redisreplicaset.datanode.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.MemberTypes.Obstacle;
import io.redisreplicaset.datanode.membership.MemberTypes.Others;
import io.redisreplicaset.datanode.replication.Capabilities;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberTypesTest {
    private static final Capabilities JSON = Capabilities.parse("json");
    private static final Others ALL = new Others(List.of("kv-1", "kv-2"), List.of("disk-1", "disk-2"));

    private final MemberTypes members = new MemberTypes();

    @Test
    void an_unseen_member_is_an_obstacle_unless_it_is_trusted() {
        members.announced("kv-1", "disk-1", JSON);

        assertThat(members.obstacleTo("json", ALL, false)).contains(new Obstacle.Unseen("kv-2"));
        assertThat(members.obstacleTo("json", ALL, true)).isEmpty();
    }

    @Test
    void an_unseen_voter_without_a_pod_is_named_by_its_node_id() {
        assertThat(members.obstacleTo("json", new Others(List.of(), List.of("disk-2")), false))
                .contains(new Obstacle.Unseen("the voter disk-2"));
    }

    @Test
    void each_type_is_decided_on_its_own() {
        members.announced("kv-1", "disk-1", Capabilities.parse("json,later"));
        members.announced("kv-2", "disk-2", JSON);

        assertThat(members.obstacleTo("json", ALL, false)).isEmpty();
        assertThat(members.obstacleTo("later", ALL, true)).contains(new Obstacle.Older("kv-2"));
    }

    @Test
    void an_older_voter_counts_until_it_is_removed_even_without_a_pod() {
        members.announced("kv-2", "disk-2", Capabilities.NONE);
        Others podGone = new Others(List.of(), List.of("disk-2"));
        members.retain(podGone);
        assertThat(members.obstacleTo("json", podGone, true)).contains(new Obstacle.Older("kv-2"));

        members.retain(new Others(List.of(), List.of()));

        assertThat(members.obstacleTo("json", ALL, true)).isEmpty();
    }

    @Test
    void a_member_on_a_new_disk_stands_for_its_former_vote() {
        members.announced("kv-1", "disk-1", JSON);
        members.announced("kv-2", "disk-2", Capabilities.NONE);
        members.announced("kv-2", "disk-3", JSON);
        members.retain(ALL);

        assertThat(members.obstacleTo("json", ALL, false)).isEmpty();
    }
}
