package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.coordinator.NodeStatusReader.Reading;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import io.redisreplicaset.operator.topology.model.RestoredKeys;
import io.redisreplicaset.operator.topology.model.RuntimeChanges;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests parsing of the status fields defined in docs/development/node-protocol.md.
final class NodeStatusReaderTest {
    private static final String SET_ID = "2f6c0f3e";

    /// The required fields, which identify the data node and how much data it holds.
    private static final List<String> WITHOUT_DEFAULT =
            List.of("setId", "name", "nodeId", "runId", "role", "promisedEpoch", "historyEpoch", "rootEpoch", "offset");

    /// Protocol fields that affect no operator decision.
    private static final List<String> IGNORED_FIELDS =
            List.of("version", "replid", "replid2", "secondOffset", "committedOffset", "replicas");

    private final Map<String, RespReply> fields = replica();

    @Test
    void parses_every_field_of_a_replica_status() {
        assertThat(read())
                .isEqualTo(new Reading.Parsed(new NodeStatus(
                        "disk-1",
                        "run-7",
                        NodeRole.REPLICA,
                        3,
                        new NodeStatus.Promise(4, "operator-1"),
                        new NodeStatus.History(
                                new NodeStatus.Marker(2, 1, List.of("disk-0", "disk-1", "disk-2"), 2),
                                1234567890123L,
                                true,
                                false,
                                40),
                        new NodeStatus.Writes(false, false, 0, false),
                        new NodeStatus.Link(
                                Optional.of("10.0.0.1:6379"),
                                LinkStatus.UP,
                                -1,
                                true,
                                "could not apply 'hset' of its master"),
                        new NodeStatus.Disk(true, "", false, true, false, 60, DiskSpace.UNKNOWN),
                        false,
                        100,
                        List.of(
                                new PeerReport("cache-0", "10.0.0.1:6379", "disk-0", true, 12, 4, false),
                                new PeerReport("cache-2", "10.0.0.3:6379", "", false, -1, 0, false)),
                        NodeStatus.Certificates.NONE,
                        SourceReport.NONE,
                        new NodeStatus.Timing(4, 12, -1),
                        NodeStatus.Memory.UNKNOWN,
                        Activity.IDLE,
                        Optional.of(Durability.ASYNC),
                        RuntimeChanges.NONE,
                        OptionalInt.empty(),
                        ReplicationReport.NONE,
                        CpuStatus.NONE)));
    }

    @Test
    void the_disk_error_is_parsed_if_the_release_reports_it() {
        assertThat(parsed().disk().error()).isEmpty();

        fields.put("diskError", text("No space left on device"));

        assertThat(parsed().disk().error()).isEqualTo("No space left on device");
    }

    @Test
    void a_node_that_omits_the_can_promise_field_is_assumed_able_to_vote() {
        fields.remove("canPromise");
        assertThat(parsed().canPromise()).isTrue();

        fields.put("canPromise", integer(0));

        assertThat(parsed().canPromise()).isFalse();
    }

    @Test
    void a_node_that_does_not_replicate_has_no_upstream() {
        fields.put("upstream", text(""));

        assertThat(parsed().link().upstream()).isEmpty();
    }

    static List<String> fieldsWithoutDefault() {
        return WITHOUT_DEFAULT;
    }

    @ParameterizedTest
    @MethodSource("fieldsWithoutDefault")
    void a_status_without_a_required_field_is_invalid(String field) {
        fields.remove(field);

        assertThat(parseError()).startsWith("the node's status has no field '" + field + "' that is ");
    }

    static List<String> fieldsWithDefault() {
        return replica().keySet().stream()
                .filter(name -> !WITHOUT_DEFAULT.contains(name))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("fieldsWithDefault")
    void optional_fields_may_be_missing(String field) {
        fields.remove(field);

        assertThat(parsed().nodeId()).isEqualTo("disk-1");
    }

    @Test
    void missing_optional_status_fields_get_their_default_values() {
        fields.keySet().retainAll(WITHOUT_DEFAULT);

        assertThat(parsed())
                .isEqualTo(new NodeStatus(
                        "disk-1",
                        "run-7",
                        NodeRole.REPLICA,
                        0,
                        new NodeStatus.Promise(4, ""),
                        new NodeStatus.History(
                                new NodeStatus.Marker(2, 1, List.of(), 0), 1234567890123L, false, false, 100),
                        new NodeStatus.Writes(false, false, 0, false),
                        new NodeStatus.Link(Optional.empty(), LinkStatus.NONE, -1, false, ""),
                        new NodeStatus.Disk(true, "", false, false, false, 100, DiskSpace.UNKNOWN),
                        false,
                        100,
                        List.of(),
                        NodeStatus.Certificates.NONE,
                        SourceReport.NONE,
                        NodeStatus.Timing.NONE,
                        NodeStatus.Memory.UNKNOWN,
                        Activity.IDLE,
                        Optional.empty(),
                        RuntimeChanges.NONE,
                        OptionalInt.empty(),
                        ReplicationReport.NONE,
                        CpuStatus.NONE));
    }

    static List<String> fieldsThatMatter() {
        return replica().keySet().stream()
                .filter(name -> !IGNORED_FIELDS.contains(name))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("fieldsThatMatter")
    void a_field_of_the_wrong_type_makes_the_status_invalid(String field) {
        fields.put(field, new RespReply.Failure("ERR"));

        assertThat(parseError()).startsWith("the node's status has no field '" + field + "' that is ");
    }

    @ParameterizedTest
    @CsvSource({"script, KILLABLE_SCRIPT", "script-write, WRITING_SCRIPT", "command, COMMAND", "defrag, COMMAND"})
    void parses_the_busy_and_stalled_fields(String word, Activity.Work work) {
        fields.put("busyMs", integer(2_500));
        fields.put("busyWith", text(word));
        fields.put("stalledMs", integer(2_400));
        fields.put("stallReason", text("a script runs"));

        assertThat(parsed().activity()).isEqualTo(new Activity(work, 2_500, 2_400, "a script runs"));
    }

    @ParameterizedTest
    @CsvSource({"priming, PRIMING", "optimizing, OPTIMIZING", "a-later-stage, OPTIMIZING"})
    void parses_the_cpu_limit_and_the_warm_up(String word, CpuStatus.WarmUp stage) {
        fields.put("cpuLimit", integer(250));
        fields.put("cpuLimitTooLow", integer(1));
        fields.put("warmUp", text(word));

        assertThat(parsed().cpu()).isEqualTo(new CpuStatus(250, true, stage));
    }

    @Test
    void a_replica_that_is_catching_up_is_not_synced() {
        fields.put("synced", integer(1));
        assertThat(parsed().link().synced()).isTrue();

        fields.put("catchingUp", integer(1));
        assertThat(parsed().link().synced()).isFalse();
    }

    @Test
    void fields_added_by_a_newer_release_are_ignored() {
        fields.put("mood", text("sunny"));
        fields.put("weather", array());
        fields.put("peers", array(row(peer("cache-0", "disk-0"), integer(0), text("and"), text("more"))));

        assertThat(parsed().peers()).hasSize(1);
    }

    @Test
    void a_stalled_master_and_a_renewable_permit_are_read_only_if_reported() {
        fields.put("permitLimit", integer(101));
        assertThat(parsed().promise().permit()).contains(new NodeStatus.HeldPermit(101, false, false));
        assertThat(parsed().peers()).noneMatch(PeerReport::isNotServing);

        fields.put("permitRenewable", integer(1));
        fields.put("peers", array(row(peer("cache-0", "disk-0"), integer(1))));

        assertThat(parsed().promise().permit()).contains(new NodeStatus.HeldPermit(101, false, true));
        assertThat(parsed().peers()).allMatch(PeerReport::isNotServing);
    }

    @Test
    void a_peer_that_reports_another_role_than_master_is_not_serving() {
        RespReply fenced = array(
                text("cache-0"),
                text("10.0.0.1:6379"),
                text("disk-0"),
                integer(1),
                integer(12),
                integer(4),
                text("fenced"),
                integer(3));
        fields.put("peers", array(fenced));

        assertThat(parsed().peers()).singleElement().matches(PeerReport::isNotServing);
    }

    @Test
    void a_peer_with_too_few_fields_makes_the_status_invalid() {
        fields.put(
                "peers", array(new RespReply.Sequence(peer("cache-0", "disk-0").subList(0, 5))));

        assertThat(parseError()).isEqualTo("the node's status has no field 'peers' that is rows of 6");
    }

    @Test
    void an_unknown_role_makes_the_status_invalid() {
        fields.put("role", text("witness"));

        assertThat(parseError())
                .isEqualTo(
                        "the node's status has no field 'role' that is a role that this release knows, got 'witness'");
    }

    @Test
    void an_unknown_link_state_makes_the_status_invalid() {
        fields.put("linkStatus", text("resting"));

        assertThat(parseError())
                .isEqualTo("the node's status has no field 'linkStatus' that is a state that this release knows, got"
                        + " 'resting'");
    }

    @ParameterizedTest
    @EnumSource
    void parses_every_role(NodeRole role) {
        fields.put("role", text(role.word()));

        assertThat(parsed().role()).isEqualTo(role);
    }

    @ParameterizedTest
    @EnumSource
    void parses_every_replication_link_state(LinkStatus link) {
        fields.put("linkStatus", text(link.word()));

        assertThat(parsed().link().status()).isEqualTo(link);
    }

    @Test
    void a_status_from_another_set_is_rejected() {
        fields.put("setId", text("another"));

        assertThat(parseError()).isEqualTo("its address belongs to cache-1 of set 'another' instead");
    }

    @Test
    void a_status_from_the_wrong_node_of_the_set_is_rejected() {
        fields.put("name", text("cache-2"));

        assertThat(parseError()).isEqualTo("its address belongs to cache-2 of set '2f6c0f3e' instead");
    }

    @Test
    void an_error_reply_is_reported_verbatim() {
        assertThat(NodeStatusReader.read(new RespReply.Failure("NOAUTH Authentication required."), SET_ID, "cache-1"))
                .isEqualTo(new Reading.Invalid("NOAUTH Authentication required."));
    }

    @Test
    void parses_the_files_that_a_data_node_has_kept_aside() {
        fields.put("displaced", array(array(text("displaced-3-150.rdb"), integer(3))));

        assertThat(parsed().replication().displaced())
                .containsExactly(new ReplicationReport.DisplacedCopy("displaced-3-150.rdb", 3));
    }

    @Test
    void a_reply_that_is_not_a_map_is_invalid() {
        for (RespReply reply : List.of(new RespReply.Text("OK"), new RespReply.Absent(), array(text("setId")))) {
            assertThat(NodeStatusReader.read(reply, SET_ID, "cache-1"))
                    .as("%s", reply)
                    .isInstanceOf(Reading.Invalid.class);
        }
    }

    // ------------------------------------------------------------------ the wire

    @Test
    void restored_keys_have_no_evictions_until_the_node_reports_them() {
        fields.put("restoredKeys", integer(10));
        fields.put("restoredBytes", integer(500));
        assertThat(parsed().memory().restored()).contains(new RestoredKeys(10, 500, OptionalLong.empty()));

        fields.put("restoredEvicted", integer(3));
        assertThat(parsed().memory().restored()).contains(new RestoredKeys(10, 500, OptionalLong.of(3)));
    }

    private Reading read() {
        List<RespReply> flat = new ArrayList<>();
        fields.forEach((name, value) -> flat.addAll(List.of(text(name), value)));
        return NodeStatusReader.read(new RespReply.Sequence(flat), SET_ID, "cache-1");
    }

    private NodeStatus parsed() {
        return switch (read()) {
            case Reading.Parsed(NodeStatus status) -> status;
            case Reading.Invalid(String why) -> throw new AssertionError(why);
        };
    }

    private String parseError() {
        return switch (read()) {
            case Reading.Parsed(NodeStatus status) -> throw new AssertionError("understood: " + status);
            case Reading.Invalid(String why) -> why;
        };
    }

    private static Map<String, RespReply> replica() {
        Map<String, RespReply> fields = new LinkedHashMap<>();
        fields.put("setId", text(SET_ID));
        fields.put("nodeId", text("disk-1"));
        fields.put("name", text("cache-1"));
        fields.put("runId", text("run-7"));
        fields.put("version", text("0.1.0"));
        fields.put("role", text("replica"));
        fields.put("promisedEpoch", integer(4));
        fields.put("promisedTo", text("operator-1"));
        fields.put("epoch", integer(3));
        fields.put("historyEpoch", integer(2));
        fields.put("rootEpoch", integer(1));
        fields.put("voters", array(text("disk-0"), text("disk-1"), text("disk-2")));
        fields.put("writeQuorum", integer(2));
        fields.put("committedEpoch", integer(0));
        fields.put("committedOffset", integer(0));
        fields.put("replid", text("abc"));
        fields.put("replid2", text("000"));
        fields.put("secondOffset", integer(-1));
        fields.put("offset", integer(1234567890123L));
        fields.put("intact", integer(1));
        fields.put("empty", integer(0));
        fields.put("loading", integer(1));
        fields.put("loadedPercent", integer(47));
        fields.put("upstream", text("10.0.0.1:6379"));
        fields.put("linkStatus", text("up"));
        fields.put("linkDownMs", integer(-1));
        fields.put("synced", integer(1));
        fields.put("upstreamError", text("could not apply 'hset' of its master"));
        fields.put("writesOpen", integer(0));
        fields.put("paused", integer(0));
        fields.put("shuttingDown", integer(0));
        fields.put("priority", integer(100));
        fields.put("durability", text("async"));
        fields.put("busyMs", integer(0));
        fields.put("busyWith", text(""));
        fields.put("stalledMs", integer(0));
        fields.put("stallReason", text(""));
        fields.put("awaitsDisk", integer(0));
        fields.put("awaitsSave", integer(1));
        fields.put("savedPercent", integer(68));
        fields.put("replicas", array());
        List<RespReply> silent = new ArrayList<>(peer("cache-2", ""));
        silent.set(1, text("10.0.0.3:6379"));
        silent.set(3, integer(0));
        silent.set(4, integer(-1));
        silent.set(5, integer(0));
        fields.put("peers", array(row(peer("cache-0", "disk-0")), row(silent)));
        return fields;
    }

    private static List<RespReply> peer(String name, String nodeId) {
        return List.of(
                text(name),
                text("10.0.0.1:6379"),
                text(nodeId),
                integer(1),
                integer(12),
                integer(4),
                text("master"),
                integer(4));
    }

    private static RespReply row(List<RespReply> cells, RespReply... more) {
        List<RespReply> all = new ArrayList<>(cells);
        all.addAll(Arrays.asList(more));
        return new RespReply.Sequence(all);
    }

    private static RespReply text(String value) {
        return new RespReply.Bulk(value);
    }

    private static RespReply integer(long value) {
        return new RespReply.IntegerReply(value);
    }

    private static RespReply array(RespReply... elements) {
        return new RespReply.Sequence(Arrays.asList(elements));
    }
}
