package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The coordinator's side of the node protocol without its sockets and threads, for a simulation that carries the
/// bytes itself. It builds the production commands, parses the replies, and builds the view from them.
public final class SocketlessLinks implements ViewBuilder.Answers {
    /// A command to a data node.
    public static final class Request {
        private final String node;
        private final NodeCommand command;

        private Request(String node, NodeCommand command) {
            this.node = node;
            this.command = command;
        }

        public String node() {
            return node;
        }

        public List<String> words() {
            return command.words();
        }

        public boolean isStatus() {
            return command.equals(NodeCommand.STATUS);
        }
    }

    private final String setId;
    private final String coordinator;
    private final ViewBuilder views = new ViewBuilder(this);
    private final Map<String, LatestStatus> statuses = new TreeMap<>();
    private final Map<String, RejectedCommand> refusals = new HashMap<>();

    public SocketlessLinks(String setId, String coordinator) {
        this.setId = setId;
        this.coordinator = coordinator;
    }

    public Request request(Action.NodeRequest action) {
        return switch (action) {
            case Action.Fence fence -> new Request(fence.node(), NodeCommand.fence(setId, coordinator, fence));
            case Action.Promote promote ->
                new Request(promote.node(), NodeCommand.promote(setId, coordinator, promote));
            case Action.Follow follow -> new Request(follow.node(), NodeCommand.follow(setId, follow));
            case Action.Expect expect -> new Request(expect.node(), NodeCommand.expect(setId, expect));
            case Action.Pause pause -> new Request(pause.node(), NodeCommand.pause(setId, pause));
            case Action.Peers peers -> new Request(peers.node(), NodeCommand.peers(setId, peers));
            case Action.Permit permit -> new Request(permit.node(), NodeCommand.permit(setId, permit));
            case Action.SuspendPermit(String node) -> new Request(node, NodeCommand.suspendPermit(setId));
            case Action.PollStatus(String node) -> new Request(node, NodeCommand.STATUS);
            case Action.TrySave _ -> throw new IllegalArgumentException("a trial save has its own connection");
        };
    }

    /// Stores a reply, as [NodeLink] does.
    ///
    /// @return whether the reply had no status, so that a STATUS must follow
    public boolean answered(Request request, RespReply reply, Instant sent, Instant now) {
        NodeCommand command = request.command;
        if (reply instanceof RespReply.Failure(String error) && !request.isStatus()) {
            refusals.put(request.node, new RejectedCommand(command.name(), command.epoch(), error, now));
            return true;
        }
        if (!command.isAnsweredWithStatus()) {
            return true;
        }
        refusal(request.node)
                .filter(last -> last.command().equals(command.name()))
                .ifPresent(_ -> refusals.remove(request.node));
        latest(request.node)
                .replace(
                        switch (NodeStatusReader.read(reply, setId, request.node)) {
                            case NodeStatusReader.Reading.Parsed(NodeStatus known) ->
                                new Observation.Known<>(known, sent);
                            case NodeStatusReader.Reading.Invalid(String why) -> new Observation.Unknown<>(why, sent);
                        });
        return false;
    }

    public void unanswered(Request request, String why, Instant sent) {
        latest(request.node).replace(new Observation.Unknown<>(why, sent));
    }

    private LatestStatus latest(String node) {
        return statuses.computeIfAbsent(
                node, _ -> new LatestStatus(new Observation.Unknown<>("it has not been polled yet", Instant.EPOCH)));
    }

    @Override
    public Observation<NodeStatus> status(String node) {
        return latest(node).get();
    }

    @Override
    public Optional<RejectedCommand> refusal(String node) {
        return Optional.ofNullable(refusals.get(node));
    }

    public Optional<MasterSign> masterSign() {
        return statuses.values().stream()
                .flatMap(status -> status.masterSign().stream())
                .reduce(MasterSign::orLater);
    }

    public ObservedSet observe(List<RuntimeNode> nodes, SetRecord record, Instant now) {
        return views.build(nodes, Optional.empty(), false, record, now);
    }
}
