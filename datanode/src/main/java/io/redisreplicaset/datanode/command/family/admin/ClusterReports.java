package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.cluster.ClusterErrors;
import io.redisreplicaset.datanode.command.cluster.ClusterTopology;
import io.redisreplicaset.datanode.command.cluster.ClusterTopology.Node;
import io.redisreplicaset.datanode.command.cluster.ClusterTopology.Shard;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The CLUSTER subcommands that describe the topology, in the formats of Redis 7.4.
///
/// No node is ever reported as failed: several client libraries refuse to start if any shard is.
final class ClusterReports {
    private ClusterReports() {}

    private static ClusterTopology topology(Invocation in) {
        return ClusterTopology.of(
                in.node().cluster(),
                !in.node().replication().claimsMaster(),
                in.client().isExternal());
    }

    static void myId(Invocation in) {
        in.reply().bulk(topology(in).myId());
    }

    static void myShardId(Invocation in) {
        Shard mine = topology(in).myShard().orElseThrow(ClusterErrors::down);
        in.reply().bulk(mine.master().id());
    }

    static void slots(Invocation in) {
        Map<SlotSet.Range, Shard> owners = new TreeMap<>(Comparator.comparingInt(SlotSet.Range::first));
        for (Shard shard : topology(in).shards()) {
            shard.slots().ranges().forEach(range -> owners.put(range, shard));
        }
        RespWriter reply = in.reply();
        reply.array(owners.size());
        owners.forEach((range, shard) -> {
            List<Node> nodes = shard.nodes();
            reply.array(2 + nodes.size());
            writeRange(reply, range);
            nodes.forEach(node -> writeSlotsNode(reply, node));
        });
    }

    private static void writeRange(RespWriter reply, SlotSet.Range range) {
        reply.integer(range.first());
        reply.integer(range.last());
    }

    private static void writeSlotsNode(RespWriter reply, Node node) {
        reply.array(4);
        reply.bulk(node.host());
        reply.integer(node.port());
        reply.bulk(node.id());
        MapWriter metadata = new MapWriter(reply);
        writeHostname(metadata, node);
        metadata.end();
    }

    private static void writeHostname(MapWriter fields, Node node) {
        if (!node.hostname().isEmpty()) {
            fields.text("hostname", node.hostname());
        }
    }

    static void shards(Invocation in) {
        ClusterTopology topology = topology(in);
        RespWriter reply = in.reply();
        reply.array(topology.shards().size());
        for (Shard shard : topology.shards()) {
            MapWriter fields = new MapWriter(reply);
            fields.field("slots").array(2 * shard.slots().ranges().size());
            shard.slots().ranges().forEach(range -> writeRange(reply, range));
            fields.field("nodes").array(shard.nodes().size());
            shard.nodes().forEach(node -> writeShardsNode(in, topology, shard, node));
            fields.end();
        }
    }

    private static void writeShardsNode(Invocation in, ClusterTopology topology, Shard shard, Node node) {
        long offset = in.node().replication().offset();
        MapWriter fields = new MapWriter(in.reply());
        fields.text("id", node.id());
        fields.integer("port", node.port());
        if (!in.node().settings().isDefault(Directives.REPLICASET_TLS)) {
            fields.integer("tls-port", node.port()); // a set serves TLS on its usual ports
        }
        fields.text("ip", node.host());
        fields.text("endpoint", node.host());
        writeHostname(fields, node);
        fields.text("role", node.equals(shard.master()) ? "master" : "replica");
        fields.integer("replication-offset", node.id().equals(topology.myId()) ? offset : 0);
        fields.text("health", "online");
        fields.end();
    }

    static void nodes(Invocation in) {
        ClusterTopology topology = topology(in);
        List<String> lines = new ArrayList<>();
        for (Shard shard : topology.shards()) {
            shard.nodes().forEach(node -> lines.add(line(topology, shard, node)));
        }
        if (topology.shardOf(topology.myId()).isEmpty()) {
            lines.add(unlistedLine(in, topology));
        }
        in.reply().verbatim("txt", String.join("\n", lines) + "\n");
    }

    /// Clients expect a `myself` line even from a node that is not in the map. As in Redis, a node that does not
    /// know its address leaves the host empty.
    private static String unlistedLine(Invocation in, ClusterTopology topology) {
        Node self = new Node(topology.myId(), "", (int) in.node().settings().reportedPort(), "");
        Shard alone = new Shard(true, 0, SlotSet.EMPTY, self, List.of());
        return line(topology, topology.myShard().orElse(alone), self);
    }

    /// One line of CLUSTER NODES. There is no cluster bus, so its port and the ping and pong times are 0.
    private static String line(ClusterTopology topology, Shard shard, Node node) {
        boolean isMaster = node.equals(shard.master());
        StringBuilder line = new StringBuilder(node.id() + " " + node.host() + ":" + node.port() + "@0")
                .append(node.hostname().isEmpty() ? "" : "," + node.hostname())
                .append(node.id().equals(topology.myId()) ? " myself," : " ")
                .append(isMaster ? "master -" : "slave " + shard.master().id())
                .append(" 0 0 " + shard.epoch() + " connected");
        if (isMaster) {
            shard.slots().ranges().forEach(range -> line.append(' ').append(range));
        }
        return line.toString();
    }

    static void replicas(Invocation in) {
        ClusterTopology topology = topology(in);
        Shard shard = shardOfArgument(in, topology);
        if (!shard.master().id().equals(in.text(2))) {
            throw new ErrorReply("ERR The specified node is not a master");
        }
        in.reply().array(shard.replicas().size());
        shard.replicas().forEach(replica -> in.reply().bulk(line(topology, shard, replica)));
    }

    static void countFailureReports(Invocation in) {
        Shard _ = shardOfArgument(in, topology(in));
        in.reply().integer(0);
    }

    private static Shard shardOfArgument(Invocation in, ClusterTopology topology) {
        return topology.shardOf(in.text(2)).orElseThrow(() -> new ErrorReply("ERR Unknown node " + in.text(2)));
    }

    static void info(Invocation in) {
        ClusterTopology topology = topology(in);
        List<Shard> shards = topology.shards();
        int assigned = shards.stream().mapToInt(shard -> shard.slots().size()).sum();
        int nodes = shards.stream().mapToInt(shard -> shard.nodes().size()).sum();
        long owners = shards.stream().filter(shard -> !shard.slots().isEmpty()).count();
        long latestEpoch = shards.stream().mapToLong(Shard::epoch).max().orElse(0);
        List<String> lines = List.of(
                "cluster_state:" + (in.node().cluster().isUp() && assigned > 0 ? "ok" : "fail"),
                "cluster_slots_assigned:" + assigned,
                "cluster_slots_ok:" + assigned,
                "cluster_slots_pfail:0",
                "cluster_slots_fail:0",
                "cluster_known_nodes:" + Math.max(1, nodes),
                "cluster_size:" + owners,
                "cluster_current_epoch:" + latestEpoch,
                "cluster_my_epoch:" + topology.myShard().map(Shard::epoch).orElse(0L),
                "cluster_stats_messages_sent:0",
                "cluster_stats_messages_received:0",
                "total_cluster_links_buffer_limit_exceeded:0");
        in.reply().verbatim("txt", String.join("\r\n", lines) + "\r\n");
    }
}
