package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.PeerStatus;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.resp.RespValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Lets a data node answer like a Sentinel, so that Sentinel-aware clients can find the master. Replies and events are
/// based on the heartbeats between nodes. This class never elects a master itself.
///
/// A node is reported as master only if it claims that role and no higher election epoch is known. During an election
/// no master is reported, and clients retry. The old master's `replicaset-master-port` may still be reported, because
/// that port makes clients wait for the new master.
public final class SentinelEmulation implements SentinelAnswers {
    private static final RespValue DISCOVERY_ONLY_ERROR =
            new RespValue.Failure("ERR This port supports only Sentinel discovery commands: the replica set elects "
                    + "its master with its own protocol");

    /// The settings from which the emulated Sentinel builds its replies.
    ///
    /// @param name the master name that clients use
    /// @param portDistance the Sentinel port minus the data port; the same on all nodes of a replica set
    public record Facts(String name, int portDistance, long downAfterMillis) {}

    /// This node's own address and health, as input for the Sentinel emulation.
    ///
    /// @param address the address at which the other nodes reach this one
    /// @param isCutOff whether this node is a master that cannot reach a majority, and so may have been replaced
    public record Self(Address address, boolean isCutOff, long busyMillis, long stalledMillis) {}

    private record Member(
            String id,
            Address address,
            String role,
            long epoch,
            boolean isReachable,
            long busyMillis,
            long stalledMillis) {
        boolean is(Role wanted) {
            return role.equals(wanted.word());
        }
    }

    private final Facts facts;

    /// All members of the replica set, starting with this node.
    private List<Member> members = List.of();

    private long newestEpoch;
    private List<String> voters = List.of();
    private Optional<Member> master = Optional.empty();
    private Optional<Member> lastMaster = Optional.empty();

    /// The node that clients are told is the master. During a switchover this may still be the old master, which
    /// forwards clients to the new one on `replicaset-master-port`.
    private Optional<Member> named = Optional.empty();

    /// Added to the master's data port to get the port that Sentinel clients are told to use. It is the same on all
    /// nodes.
    private int masterPortDistance;

    /// The address of the last `+switch-master`.
    private Optional<Address> announced = Optional.empty();

    /// The up or down state last published for each address.
    private Map<Address, Boolean> publishedHealth = Map.of();

    public SentinelEmulation(Facts facts) {
        this.facts = facts;
    }

    /// Makes Sentinel replies give the master's port as its data port plus `portDistance`. That port always
    /// forwards to the master, so replicas are still listed with their plain data ports.
    public void announceMasterAt(int portDistance) {
        masterPortDistance = portDistance;
    }

    private Address asMaster(Member member) {
        return new Address(member.address().host(), member.address().port() + masterPortDistance);
    }

    /// Updates the emulated Sentinel's list of master and replicas from what this node currently knows about its
    /// peers.
    ///
    /// @return the Sentinel events to publish, such as `+switch-master`
    public List<SentinelEffect.Announce> update(MembershipStatus status, Self own) {
        Role role = own.isCutOff() ? Role.FENCED : status.role();
        Member self = new Member(
                status.nodeId(),
                own.address(),
                role.word(),
                status.epoch(),
                true,
                own.busyMillis(),
                own.stalledMillis());
        members = Stream.concat(Stream.of(self), status.peers().stream().map(this::member))
                .toList();
        voters = status.voters();
        newestEpoch = members.stream()
                .mapToLong(Member::epoch)
                .filter(reportedEpoch -> !status.isTooFarAhead(reportedEpoch))
                .reduce(Math.max(newestEpoch, status.promisedEpoch()), Math::max);
        master = members.stream()
                .filter(each -> each.is(Role.MASTER) && each.epoch() == newestEpoch)
                .filter(each -> each.equals(self) || wouldDetectSuccessor(each))
                .findFirst();
        named = master.isPresent() || own.isCutOff() ? master : formerMasterAsProxy();
        List<SentinelEffect.Announce> events = new ArrayList<>();
        master.ifPresent(present -> noteMaster(present, events));
        lastMaster.ifPresent(last -> noteHealth(last, events));
        return events;
    }

    /// Returns the old master if it can forward clients to the new one. Sentinel clients then get an address even
    /// during a switchover. They cannot read stale data there, because a demoted node only forwards on
    /// `replicaset-master-port`.
    private Optional<Member> formerMasterAsProxy() {
        return members.stream()
                .filter(each -> lastMaster
                        .filter(last -> last.address().equals(each.address()))
                        .isPresent())
                .filter(each -> each.isReachable() && (each.is(Role.FENCED) || each.is(Role.REPLICA)))
                .filter(each -> masterPortDistance != 0 && wouldDetectSuccessor(each))
                .findFirst();
    }

    /// Whether this node would notice if the master `present` were replaced. It must hear from a majority of the
    /// voting nodes, or it could be on the minority side of a partition with that master.
    ///
    /// A new replica does not know the voting nodes yet, so it only needs to hear from the master.
    private boolean wouldDetectSuccessor(Member present) {
        return voters.isEmpty() ? present.isReachable() : reachableVoters() >= majority();
    }

    private Member member(PeerStatus peer) {
        boolean isReachable = peer.connected() && peer.heardMillis() < facts.downAfterMillis();
        Address address = new Address(peer.address().host(), peer.address().port());
        return new Member(
                peer.nodeId(),
                address,
                peer.role(),
                peer.epoch(),
                isReachable,
                peer.busyMillis(),
                peer.stalledMillis());
    }

    /// Publishes `+switch-master` when a master is elected. This includes the first election and a re-election of
    /// the same node, because clients that found no master are waiting for the event.
    private void noteMaster(Member present, List<SentinelEffect.Announce> events) {
        Member before = lastMaster.orElse(present);
        boolean hasMoved = !before.address().equals(present.address());
        Address address = asMaster(present);
        if (before.epoch() != present.epoch() || !announced.equals(Optional.of(address))) {
            events.add(event("+new-epoch", Long.toString(present.epoch())));
            events.add(event(
                    "+switch-master",
                    facts.name() + " " + announced.orElse(address).words() + " " + address.words()));
        }
        if (hasMoved) {
            publishedHealth = Map.of();
        }
        lastMaster = Optional.of(present);
        announced = Optional.of(address);
    }

    private void noteHealth(Member last, List<SentinelEffect.Announce> events) {
        String ofMaster = facts.name() + " " + asMaster(last).words();
        Map<Address, Boolean> health = new HashMap<>();
        for (Member each : members) {
            Address address = each.address();
            boolean isMaster = address.equals(last.address());
            boolean isUp = isMaster ? master.isPresent() && each.isReachable() : servesReads(each);
            String label =
                    isMaster ? "master " + ofMaster : "slave " + address + " " + address.words() + " @ " + ofMaster;
            if (!isMaster && !publishedHealth.containsKey(address)) {
                events.add(event("+slave", label));
            }
            if (isUp != publishedHealth.getOrDefault(address, true)) {
                events.add(event(isUp ? "-sdown" : "+sdown", label));
            }
            health.put(address, isUp);
        }
        publishedHealth = health;
    }

    /// Whether a replica should receive reads. It must be reachable, not busy with a long command, and making
    /// progress in replication. The operator uses the same rule for the replicas' Service.
    ///
    /// A lack of progress is excused while the master runs a long command, since the master may not have sent its
    /// latest writes yet.
    private boolean servesReads(Member member) {
        long excusedMillis = master.map(Member::busyMillis).orElse(0L);
        return member.isReachable()
                && member.is(Role.REPLICA)
                && member.busyMillis() < facts.downAfterMillis()
                && member.stalledMillis() - excusedMillis < facts.downAfterMillis();
    }

    private static SentinelEffect.Announce event(String name, String payload) {
        return new SentinelEffect.Announce(name, payload, false);
    }

    public boolean namesMaster() {
        return master.isPresent();
    }

    @Override
    public RespValue answer(Subcommand subcommand, List<String> arguments) {
        boolean isOurs = arguments.equals(List.of(facts.name()));
        RespValue unknown = SentinelException.noSuchMaster().reply();
        return switch (subcommand) {
            case GET_MASTER_ADDR_BY_NAME ->
                named.filter(_ -> isOurs)
                        .map(present -> Fields.hostAndPort(asMaster(present)))
                        .orElseGet(RespValue.Absent::new);
            case MASTER -> named.filter(_ -> isOurs).map(this::describeMaster).orElse(unknown);
            case MASTERS -> Fields.array(named.stream().map(this::describeMaster));
            case REPLICAS, SLAVES ->
                isOurs
                        ? Fields.array(members.stream()
                                .filter(each -> !master.equals(Optional.of(each)))
                                .map(this::describeReplica))
                        : unknown;
            case SENTINELS -> isOurs ? Fields.array(members.stream().skip(1).map(this::describeSentinel)) : unknown;
            case CKQUORUM -> isOurs ? InstanceReplies.quorum(reachableVoters(), majority(), majority()) : unknown;
            case MYID -> Fields.bulk(members.isEmpty() ? "" : members.getFirst().id());
            case CONFIG,
                    DEBUG,
                    FAILOVER,
                    FLUSHCONFIG,
                    INFO_CACHE,
                    IS_MASTER_DOWN_BY_ADDR,
                    MONITOR,
                    PENDING_SCRIPTS,
                    REMOVE,
                    RESET,
                    SET,
                    SIMULATE_FAILURE -> DISCOVERY_ONLY_ERROR;
        };
    }

    private long reachableVoters() {
        return members.stream()
                .filter(each -> each.isReachable() && voters.contains(each.id()))
                .count();
    }

    private int majority() {
        return voters.size() / 2 + 1;
    }

    private Fields describe(Member member, String name, int port, String kind, boolean isUp) {
        return new Fields()
                .add("name", name)
                .add("ip", member.address().host())
                .add("port", port)
                .add("runid", member.id())
                .add("flags", (isUp ? "" : "s_down,") + kind + (member.isReachable() ? "" : ",disconnected"))
                .add("down-after-milliseconds", facts.downAfterMillis());
    }

    private RespValue describeMaster(Member member) {
        return describe(member, facts.name(), asMaster(member).port(), "master", member.isReachable())
                .add("role-reported", "master")
                .add("config-epoch", member.epoch())
                .add("num-slaves", members.size() - 1)
                .add("num-other-sentinels", members.size() - 1)
                .add("quorum", majority())
                .reply();
    }

    private RespValue describeReplica(Member member) {
        Address upstream = master.map(this::asMaster).orElse(new Address("?", 0));
        boolean follows = servesReads(member)
                && master.filter(present -> present.epoch() == member.epoch()).isPresent();
        return describe(member, member.address().toString(), member.address().port(), "slave", servesReads(member))
                .add("role-reported", "slave")
                .add("master-link-status", follows ? "ok" : "err")
                .add("master-host", upstream.host())
                .add("master-port", upstream.port())
                .reply();
    }

    private RespValue describeSentinel(Member member) {
        return describe(
                        member,
                        member.id(),
                        member.address().port() + facts.portDistance(),
                        "sentinel",
                        member.isReachable())
                .reply();
    }

    @Override
    public RespValue published(String channel, String message) {
        return DISCOVERY_ONLY_ERROR;
    }

    @Override
    public List<String> masterNames() {
        return List.of(facts.name());
    }

    @Override
    public Map<String, String> info() {
        Fields fields =
                new Fields().add("sentinel_masters", master.isPresent() ? 1 : 0).add("sentinel_tilt", 0);
        master.ifPresent(present -> fields.add(
                "master0",
                InstanceReplies.infoLine(
                        facts.name(),
                        present.isReachable() ? "ok" : "sdown",
                        asMaster(present),
                        members.size() - 1,
                        members.size())));
        return fields.asMap();
    }
}
