package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Handles the SENTINEL subcommands.
final class SentinelRequestHandler {
    private final SentinelContext self;
    private final SentinelConfigCommands tuning;

    SentinelRequestHandler(SentinelContext self) {
        this.self = self;
        this.tuning = new SentinelConfigCommands(self);
    }

    /// Runs a SENTINEL subcommand, and returns its reply.
    ///
    /// @throws SentinelException if the request is rejected; nothing has changed
    RespValue answer(Subcommand subcommand, List<String> arguments) {
        String name = arguments.isEmpty() ? "" : arguments.getFirst();
        return switch (subcommand) {
            case CKQUORUM -> checkQuorum(self.group(name));
            case CONFIG -> tuning.config(arguments);
            case DEBUG -> tuning.debug(arguments);
            case FAILOVER -> force(self.group(name));
            case FLUSHCONFIG -> self.saveAndConfirm();
            case GET_MASTER_ADDR_BY_NAME ->
                self.groups.containsKey(name)
                        ? Fields.hostAndPort(self.group(name).servingMaster().announcedAddress())
                        : new RespValue.Absent();
            case INFO_CACHE -> infoCache(arguments);
            case IS_MASTER_DOWN_BY_ADDR -> isMasterDownByAddr(arguments);
            case MASTER -> InstanceReplies.of(self.group(name).master);
            case MASTERS -> Fields.array(self.groups.values().stream().map(group -> InstanceReplies.of(group.master)));
            case MONITOR -> monitor(arguments);
            case MYID -> Fields.bulk(self.id);
            case PENDING_SCRIPTS -> self.scripts.describe();
            case REMOVE -> remove(self.group(name));
            case REPLICAS, SLAVES ->
                Fields.array(self.group(name).replicas.stream()
                        .filter(replica -> replica.report.isAnnounced())
                        .map(InstanceReplies::of));
            case RESET -> reset(name);
            case SENTINELS -> Fields.array(self.group(name).peers.stream().map(InstanceReplies::of));
            case SET -> tuning.set(self.group(name), arguments.subList(1, arguments.size()));
            case SIMULATE_FAILURE -> tuning.simulateFailure(arguments);
        };
    }

    private static RespValue checkQuorum(MonitoredMaster group) {
        long usable = 1 + group.peers.stream().filter(peer -> !peer.isDown).count();
        return InstanceReplies.quorum(usable, group.quorum(), group.majority());
    }

    private static RespValue force(MonitoredMaster group) {
        if (group.failover != null) {
            throw new SentinelException("INPROG Failover already in progress");
        }
        if (ReplicaChoice.candidates(group).findAny().isEmpty()) {
            throw new SentinelException("NOGOODSLAVE No suitable replica to promote");
        }
        return Failover.begin(group, true)
                ? Fields.OK
                : new RespValue.Failure("ERR Failover not started: the config file can't be saved. Check server logs.");
    }

    private RespValue infoCache(List<String> names) {
        return Fields.array(self.groups.values().stream()
                .filter(group -> names.isEmpty() || names.contains(group.name))
                .flatMap(group -> Stream.of(
                        Fields.bulk(group.name), Fields.array(group.servers().map(this::cached)))));
    }

    private RespValue cached(Server server) {
        return server.reportedAt == SentinelContext.NEVER
                ? Fields.array(new RespValue.Int(0), new RespValue.Absent())
                : Fields.array(new RespValue.Int(self.since(server.reportedAt)), Fields.bulk(server.info));
    }

    /// Answers IS-MASTER-DOWN-BY-ADDR, which may also request this Sentinel's vote.
    ///
    /// @param words host, port, epoch, and the id of a candidate or `*`
    private RespValue isMasterDownByAddr(List<String> words) {
        long epoch = Fields.natural(words.get(2));
        if (epoch < 0 || Fields.natural(words.get(1)) < 0) {
            throw SentinelException.notANumber();
        }
        Optional<MonitoredMaster> meant = Address.parse(words.get(0), words.get(1))
                .flatMap(address -> self.groups.values().stream()
                        .filter(group -> group.master.isAt(address))
                        // The request identifies the master only by address, and one address may be monitored under
                        // several names. Use the name for which this Sentinel voted in the highest epoch.
                        .max(Comparator.comparingLong(group -> group.agreement.vote.epoch())));
        Vote vote = Vote.NONE;
        // Ignore a vote request from this Sentinel itself, or its vote would count twice. This happens when it has been
        // given the former IP address of another Sentinel.
        if (meant.isPresent() && Hello.isId(words.get(3)) && !words.get(3).equals(self.id)) {
            meant.get().agreement.grant(new Vote(words.get(3), epoch));
            vote = meant.get().agreement.vote;
        }
        boolean isDown =
                !self.isTilted() && meant.isPresent() && meant.get().master.seemsDown();
        return Fields.array(
                new RespValue.Int(isDown ? 1 : 0), Fields.bulk(vote.leader()), new RespValue.Int(vote.epoch()));
    }

    private RespValue monitor(List<String> words) {
        MonitoredMaster group = MonitoredMaster.monitor(self, words, self.names::admits);
        // Treat the current epoch as already voted in. If this master was removed and is now added again, the earlier
        // vote is forgotten, and this Sentinel must not vote twice.
        group.agreement.vote = new Vote(Vote.NO_LEADER, self.epoch);
        group.options.set(Option.DOWN_AFTER_MILLISECONDS, Long.toString(self.millis(SentinelTimer.DEFAULT_DOWN_AFTER)));
        group.options.set(Option.FAILOVER_TIMEOUT, Long.toString(self.millis(SentinelTimer.DEFAULT_FAILOVER_TIMEOUT)));
        group.announceMonitoring();
        return self.saveAndConfirm();
    }

    private RespValue remove(MonitoredMaster group) {
        group.remove();
        return self.saveAndConfirm();
    }

    private RespValue reset(String pattern) {
        List<MonitoredMaster> matching = self.groups.values().stream()
                .filter(group -> Fields.matches(pattern, group.name))
                .toList();
        matching.forEach(MonitoredMaster::reset);
        self.save();
        return new RespValue.Int(matching.size());
    }
}
