package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.login.Seals;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotOwners;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.slots.SlotVersion;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.testing.GrowingPoll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The data node processes of several shards, with methods that act as a correct coordinator.
final class ShardedSet implements AutoCloseable {
    static final String LINK_PASSWORD = "between-shards";

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final List<MemberSet> shards = new ArrayList<>();
    private final Map<Integer, Member> masters = new HashMap<>();

    /// Further lines of the routing map.
    final List<String> mapLines = new ArrayList<>();

    private SlotOwners owners = SlotOwners.UNASSIGNED;
    private long epoch = 1;
    private long term;
    private long migrations;

    /// Starts and elects the shards. They serve nothing until [#assign].
    static ShardedSet start(Path directory, int count, int nodesPerShard, String... directives) throws IOException {
        ShardedSet set = new ShardedSet();
        for (int shard = 0; shard < count; shard++) {
            // A new master waits for the isolation timeout before it gives slots away.
            String[] all = Stream.concat(
                            Stream.of("--replicaset-shard", "" + shard, "--replicaset-isolation-timeout", "2000"),
                            Stream.of(directives))
                    .toArray(String[]::new);
            set.shards.add(MemberSet.start(directory.resolve("s" + shard), nodesPerShard, all));
            set.promote(shard, set.nodes(shard).getFirst(), false);
        }
        set.pushMap();
        return set;
    }

    List<Member> nodes(int shard) {
        return shards.get(shard).all();
    }

    Member master(int shard) {
        return Objects.requireNonNull(masters.get(shard));
    }

    Member replica(int shard) {
        return replicas(shard).getFirst();
    }

    private List<Member> replicas(int shard) {
        return nodes(shard).stream().filter(node -> !node.equals(master(shard))).toList();
    }

    void elect(int shard, Member winner, boolean isProven) {
        epoch++;
        promote(shard, winner, isProven);
        pushMap();
    }

    /// Waits until the replicas of a dead master have elected one of themselves. It pushes no map.
    void awaitSelfElection(int shard) {
        List<Member> candidates =
                nodes(shard).stream().filter(node -> node.process().isAlive()).toList();
        Optional<Member> winner = await().atMost(TIMEOUT)
                .pollInSameThread()
                .until(
                        () -> candidates.stream()
                                .filter(node -> slots(node, "REPORT").containsKey("record"))
                                .findFirst(),
                        Optional::isPresent);
        masters.put(shard, winner.orElseThrow());
    }

    /// Kills all data nodes of a shard and starts them again, without a master.
    void killAndRestart(int shard) throws IOException {
        nodes(shard).forEach(node -> node.process().killAtOnce());
        for (Member node : nodes(shard)) {
            node.startAgain();
        }
        shards.get(shard).updatePeers();
    }

    private void promote(int shard, Member winner, boolean isProven) {
        MemberSet set = shards.get(shard);
        List<String> words = new ArrayList<>(set.voters());
        if (!isProven) {
            words.add("UNPROVEN");
        }
        set.all().forEach(node -> node.fence(epoch, MemberSet.COORDINATOR));
        winner.promote(epoch, MemberSet.COORDINATOR, set.majority(), words);
        masters.put(shard, winner);
        replicas(shard).forEach(node -> node.follow(epoch, winner));
        set.awaitSynced(set.all().indexOf(winner));
        awaitReport(shard, report -> report.containsKey("record"));
    }

    /// Runs a round that gives each shard one range, such as `0-99`, in order. Further shards get no slots.
    void assign(String... ranges) {
        term++;
        owners = SlotOwners.parse(IntStream.range(0, ranges.length)
                .mapToObj(shard -> ranges[shard] + ":" + shard + ":" + term + ".0:" + Migration.Id.NONE)
                .collect(Collectors.joining(",")));
        masters.forEach((shard, master) -> awaitReport(shard, report -> {
            slots(master, "FREEZE", master.status("epoch"), "" + term);
            slots(master, "ASSIGN", master.status("epoch"), "" + term, owners.toString());
            return recordIn(report).owners().equals(owners);
        }));
        pushMap();
    }

    void pushMap() {
        pushMap(Member::nodeId);
    }

    /// Closes all links between masters, by a map that makes each master look replaced.
    void breakLinks() {
        pushMap(_ -> "f".repeat(40));
        pushMap();
    }

    /// Gives `node` a map from before it joined.
    void pushMapWithout(Member node) {
        slots(node, "MAP", sealedMap(each -> each.equals(node) ? "f".repeat(40) : each.nodeId()));
    }

    private void pushMap(Function<Member, String> nodeId) {
        String sealed = sealedMap(nodeId);
        shards.forEach(set -> set.all().forEach(node -> slots(node, "MAP", sealed)));
    }

    private String sealedMap(Function<Member, String> nodeId) {
        List<String> lines = new ArrayList<>(List.of("slots " + owners));
        lines.add("password " + Base64.getEncoder().encodeToString(Ascii.bytes(LINK_PASSWORD)));
        masters.forEach((shard, master) -> {
            lines.add(
                    "shard %d %040d 127.0.0.1 %d - %s".formatted(shard, shard, master.port(), master.status("epoch")));
            for (Member node : nodes(shard)) {
                String role = node.equals(master) ? "master" : "replica";
                lines.add("%s %d %s 127.0.0.1 %d".formatted(role, shard, nodeId.apply(node), node.port()));
            }
        });
        lines.addAll(mapLines);
        lines.add("id " + lines.hashCode());
        return Seals.of(NodeProcess.SET_PASSWORD, String.join("\n", lines));
    }

    int ownerOf(int slot) {
        return owners.claimAt(slot).shard();
    }

    /// Orders the owner of `slots` to migrate them.
    Migration startMigration(SlotSet slots, int target) {
        SlotOwners.Claim claim = owners.claimAt(slots.ranges().getFirst().first());
        Member source = master(claim.shard());
        Migration migration = new Migration(
                new Migration.Id(term, claim.shard(), source.number("epoch"), ++migrations),
                target,
                new SlotVersion(term, claim.version().count() + 1),
                slots);
        String text = migration.toString();
        awaitReport(claim.shard(), _ -> text.equals(slots(source, "MOVE", text).get("migration")));
        // The source uses the next number if it divides the migration.
        migrations++;
        return migration;
    }

    /// Waits until both shards have cleaned up, and returns whether the slots have moved.
    boolean awaitOutcome(Migration migration) {
        for (int shard : List.of(migration.source(), migration.target())) {
            Map<String, String> last = awaitReport(
                    shard,
                    report -> report.getOrDefault("progress", "GIVEN").matches("GIVEN|FAILED")
                            && "1".equals(report.get("settled"))
                            && "0".equals(report.get("hiddenKeys"))
                            && recordIn(report).pending().isEmpty());
            owners = owners.mergedWith(recordIn(last).owners());
        }
        pushMap();
        return owners.slotsOf(migration.target()).containsAll(migration.slots());
    }

    void migrate(SlotSet slots, int target) {
        assertThat(awaitOutcome(handOver(slots, target))).isTrue();
    }

    /// Migrates slots until the target serves them. It retries only after the failures that a starved CPU or an earlier
    /// attempt can cause.
    Migration handOver(SlotSet slots, int target) {
        Migration given =
                await().atMost(TIMEOUT).pollInSameThread().until(() -> startMigration(slots, target), this::isGiven);
        awaitReport(target, report -> recordIn(report).served().containsAll(slots));
        return given;
    }

    private boolean isGiven(Migration migration) {
        Map<String, String> decided = awaitReport(
                migration.source(),
                report -> report.getOrDefault("progress", "").matches("GIVEN|FAILED"));
        if (!decided.containsKey("failure")) {
            return true;
        }
        assertThat(decided.get("failure"))
                .containsAnyOf("while writes were held", "another migration", "still deleting");
        return awaitOutcome(migration);
    }

    Map<String, String> report(int shard) {
        return slots(master(shard), "REPORT");
    }

    Map<String, String> awaitReport(int shard, Predicate<Map<String, String>> condition) {
        return await().atMost(TIMEOUT)
                .pollInterval(new GrowingPoll(10))
                .pollInSameThread()
                .until(() -> report(shard), condition);
    }

    static SlotRecord recordIn(Map<String, String> report) {
        return SlotRecord.parse(Objects.requireNonNull(report.get("record")));
    }

    /// Waits until the replicas have applied all that the master has written so far.
    void awaitReplicas(int shard) {
        long offset = master(shard).number("offset");
        replicas(shard).forEach(node -> await().atMost(TIMEOUT).until(() -> node.number("offset") >= offset));
    }

    /// Sends a REPLICASET SLOTS subcommand, and returns the report.
    static Map<String, String> slots(Member node, String... words) {
        RespValue reply = node.reply(Stream.concat(Stream.of("SLOTS", MemberSet.SET_ID), Stream.of(words))
                .toArray(String[]::new));
        if (!(reply instanceof RespValue.Sequence(List<RespValue> items))) {
            throw new AssertionError(reply.asText());
        }
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i += 2) {
            fields.put(items.get(i).asText(), items.get(i + 1).asText());
        }
        return fields;
    }

    /// Runs a command whose words are separated by spaces, on a new client connection.
    static String call(Member node, String command) {
        try (Wire client = node.client()) {
            return client.callText(command.split(" ", -1));
        }
    }

    @Override
    public void close() {
        shards.forEach(MemberSet::close);
    }
}
