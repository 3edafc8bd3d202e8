package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.List;

/// A master or a replica. It stays the same object, with its links, when a failover gives it the other role.
final class Server extends Instance {
    /// How often a server is asked for INFO while something is wrong, and right after it was given an order.
    private static final long WORRIED_MILLIS = 1000;

    private static final long EAGER_MILLIS = 50;
    private static final int MAX_KEPT_INFO_LENGTH = 64 * 1024;

    ServerReport report;
    String info = "";
    long reportedAt = Self.NEVER;
    long roleSince;
    long orderedAt = Self.NEVER;
    long failedPromotionAt = Self.NEVER;

    private final Link hellos;
    private boolean isSubscribed;
    private long helloAt;
    private long upstreamSince;
    private long askedAt = Self.NEVER;
    private long askedOnConnection;
    private boolean awaitsInfo;
    private long rebootedAt = Self.NEVER;
    private long promotedAt = Self.NEVER;
    private long scriptKilledAt = Self.NEVER;

    Server(Group group, Address address, boolean isMaster) {
        super(group, address, new Pulse(group.self, address, group.manners(), group::stir));
        hellos = new Link(self, address, group.manners(), "pubsub", new Subscription());
        report = ServerReport.assumed(isMaster);
        roleSince = self.now;
        upstreamSince = self.now;
    }

    @Override
    String kind() {
        return isMaster() ? "master" : "slave";
    }

    @Override
    String name() {
        return isMaster() ? group.name : shown().toString();
    }

    @Override
    boolean isConnected() {
        return pulse.link.isOpen() && isSubscribed;
    }

    @Override
    void release() {
        pulse.link.close();
        hellos.close();
    }

    /// A master that answers is down all the same where it has long been a replica, or loads too long after a restart.
    @Override
    boolean seemsDown() {
        if (super.seemsDown()) {
            return true;
        }
        if (!isMaster()) {
            return false;
        }
        long rolePatience = group.downAfterMillis() + 2 * self.millis(Period.INFO_PERIOD);
        long rebootPatience = group.options.number(Option.MASTER_REBOOT_DOWN_AFTER_PERIOD);
        return (!report.isMaster() && self.since(roleSince) > rolePatience)
                || (rebootPatience > 0 && pulse.servedAt < rebootedAt && self.since(rebootedAt) > rebootPatience);
    }

    @Override
    void probe() {
        super.probe();
        // This Sentinel's own hellos come back on the subscription, so a sound one is never silent for long.
        if (self.since(helloAt) > 3 * self.millis(Period.PUBLISH_PERIOD)) {
            hellos.closeIfOld();
        }
        if (pulse.link.isOpen()) {
            hellos.keepOpen(self.millis(Period.PING_PERIOD) / 2);
        }
        if (!pulse.hasRoom()) {
            return;
        }
        // Questions that piled up at a slow server would stand before the pings, and have it taken for dead.
        boolean isDue = !awaitsInfo && self.since(askedAt) >= infoPeriodMillis();
        if (isDue || askedOnConnection != pulse.link.connection()) {
            awaitsInfo = true;
            askedAt = self.now;
            askedOnConnection = pulse.link.connection();
            pulse.link.send(this::reported, "INFO");
        }
        if (isDown && pulse.isBusy && scriptKilledAt < judgedAt) {
            scriptKilledAt = self.now;
            pulse.link.send(Link.UNHEEDED, "SCRIPT", "KILL");
        }
    }

    private long infoPeriodMillis() {
        if (self.since(orderedAt) < WORRIED_MILLIS) {
            return EAGER_MILLIS;
        }
        long usual = self.millis(Period.INFO_PERIOD);
        // A new master is asked often, too: its replicas may be about to connect.
        boolean isWorrying = isMaster()
                ? self.since(roleSince) < usual
                : group.master.isDown || group.failover != null || !report.linkIsUp();
        return isWorrying ? Math.min(usual, WORRIED_MILLIS) : usual;
    }

    void askSoon() {
        awaitsInfo = false;
        askedAt = Self.NEVER;
        group.stir();
    }

    /// The group has another master: what this server did before is not held against it.
    void beginAnew() {
        isDown = false;
        failedPromotionAt = Self.NEVER;
        roleSince = self.now;
        upstreamSince = self.now;
        rebootedAt = Self.NEVER;
        askSoon();
    }

    private void reported(RespValue reply) {
        awaitsInfo = false;
        String text = reply instanceof RespValue.Bulk ? reply.asText() : "";
        report.next(text).ifPresent(next -> {
            noteChanges(next);
            report = next;
            reportedAt = self.now;
            info = text.substring(0, Math.min(text.length(), MAX_KEPT_INFO_LENGTH));
            if (isMaster()) {
                group.discoverReplicas();
            } else {
                bringBackIfAstray();
            }
            group.stir();
        });
    }

    private void noteChanges(ServerReport next) {
        if (report.runId().equals(next.runId()) && next.isMaster() && follows(group.master)) {
            promotedAt = self.now;
        }
        if (!report.runId().isEmpty() && !report.runId().equals(next.runId())) {
            rebootedAt = self.now;
            promotedAt = Self.NEVER;
            group.note("+reboot", label());
        }
        if (report.isMaster() != next.isMaster()) {
            roleSince = self.now;
            String event = next.isMaster() == isMaster() ? "+role-change" : "-role-change";
            group.note(event, label() + " new reported role is " + next.role());
        }
        if (!report.upstream().equals(next.upstream())) {
            upstreamSince = self.now;
        }
    }

    /// A master among the replicas counts a history of its own. But not one that has left the group's master only since
    /// that is silent: a leader has promoted it, and has died before it could tell.
    boolean isStrayMaster() {
        return report.isMaster() && promotedAt < group.master.pulse.aliveAt;
    }

    /// A replica that is a master, or follows another one, may know better than this Sentinel. So it is left alone for
    /// as long as the news of a failover, or the failover itself, could take.
    private void bringBackIfAstray() {
        boolean takesOrders = !isDown && !pulse.isLoading && pulse.hasRoom();
        if (self.isTilted() || !takesOrders || follows(group.master) || !group.hasSoundMaster()) {
            return;
        }
        long patience = report.isMaster() ? 4 * self.millis(Period.PUBLISH_PERIOD) : group.failoverTimeoutMillis();
        long calmSince = Math.max(Math.max(roleSince, upstreamSince), Math.max(judgedAt, orderedAt));
        if (self.since(calmSince) > patience) {
            follow(group.master);
            group.note(report.isMaster() ? "+convert-to-slave" : "+fix-slave-config", label());
        }
    }

    boolean follows(Server other) {
        return report.upstream().filter(self.names::admits).filter(other::isAt).isPresent();
    }

    void follow(Server other) {
        order(other.shown().host(), Integer.toString(other.address.port()));
    }

    void promote() {
        order("NO", "ONE");
    }

    /// The new role is to outlive a restart, and the server's clients are to ask again who is master. Whether the order
    /// was followed shows in INFO alone.
    private void order(String... upstream) {
        Link link = pulse.link;
        link.send(Link.UNHEEDED, "MULTI");
        link.send(this::complainIfRefused, "SLAVEOF", upstream);
        link.send(this::complainIfRefused, "CONFIG", "REWRITE");
        link.send(this::complainIfRefused, "CLIENT", "KILL", "TYPE", "normal");
        link.send(Link.UNHEEDED, "CLIENT", "KILL", "TYPE", "pubsub");
        link.send(Link.UNHEEDED, "EXEC");
        orderedAt = self.now;
        askSoon();
    }

    private void complainIfRefused(RespValue reply) {
        if (reply instanceof RespValue.Failure(String error)) {
            self.emit(new SentinelEffect.Complain(shown() + " refuses to change its role: " + error));
        }
    }

    /// Listens to what Sentinels publish on this server.
    private final class Subscription implements Link.User {
        @Override
        public void opened() {
            helloAt = self.now;
            hellos.send(this::confirmed, "SUBSCRIBE", Hello.CHANNEL);
        }

        private void confirmed(RespValue reply) {
            isSubscribed = reply instanceof RespValue.Sequence;
            if (!isSubscribed) {
                hellos.close();
            }
        }

        @Override
        public void lost() {
            isSubscribed = false;
        }

        @Override
        public void pushed(RespValue value) {
            helloAt = self.now;
            if (value instanceof RespValue.Sequence(List<RespValue> parts) && parts.size() == 3) {
                Gossip.heard(self, parts.getLast().asText());
            }
        }
    }
}
