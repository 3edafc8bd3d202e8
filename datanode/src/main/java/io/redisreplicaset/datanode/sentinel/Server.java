package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.util.List;

/// A master or a replica. It stays the same object, with its links, when a failover gives it the other role.
final class Server extends Instance {
    /// The interval between INFO requests during a failure. Right after SLAVEOF, the even shorter `EAGER_MILLIS`
    /// applies.
    private static final long FAST_INFO_MILLIS = 1000;

    private static final long EAGER_MILLIS = 50;
    private static final int MAX_KEPT_INFO_LENGTH = 64 * 1024;

    ServerReport report;
    String info = "";
    long reportedAt = SentinelContext.NEVER;
    long roleSince;
    long slaveofSentAt = SentinelContext.NEVER;
    long failedPromotionAt = SentinelContext.NEVER;

    private final Link hellos;
    private boolean isSubscribed;
    private long helloAt;
    private long upstreamSince;
    private long askedAt = SentinelContext.NEVER;
    private long askedOnConnection;
    private boolean awaitsInfo;
    private long rebootedAt = SentinelContext.NEVER;
    private long promotedAt = SentinelContext.NEVER;
    private long scriptKilledAt = SentinelContext.NEVER;

    Server(MonitoredMaster group, Address address, boolean isMaster) {
        super(group, address, new PingMonitor(group.self, address, group.linkSettings(), group::scheduleStep));
        hellos = new Link(self, address, group.linkSettings(), "pubsub", new Subscription());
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
        return isMaster() ? group.name : announcedAddress().toString();
    }

    @Override
    boolean isConnected() {
        return pingMonitor.link.isOpen() && isSubscribed;
    }

    @Override
    void release() {
        pingMonitor.link.close();
        hellos.close();
    }

    /// Whether the server appears down, usually because it does not answer PING. A master also counts as down if it
    /// keeps reporting `role:slave`, or takes too long to load its data after a restart.
    @Override
    boolean seemsDown() {
        if (super.seemsDown()) {
            return true;
        }
        if (!isMaster()) {
            return false;
        }
        long roleGraceMillis = group.downAfterMillis() + 2 * self.millis(SentinelTimer.INFO_PERIOD);
        long rebootGraceMillis = group.options.number(Option.MASTER_REBOOT_DOWN_AFTER_PERIOD);
        return (!report.isMaster() && self.since(roleSince) > roleGraceMillis)
                || (rebootGraceMillis > 0
                        && pingMonitor.servedAt < rebootedAt
                        && self.since(rebootedAt) > rebootGraceMillis);
    }

    @Override
    void probe() {
        super.probe();
        // Reconnect a silent hello subscription. A working one receives at least this Sentinel's own hello messages.
        if (self.since(helloAt) > 3 * self.millis(SentinelTimer.PUBLISH_PERIOD)) {
            hellos.closeIfOld();
        }
        if (pingMonitor.link.isOpen()) {
            hellos.keepOpen(self.millis(SentinelTimer.PING_PERIOD) / 2);
        }
        if (!pingMonitor.canSend()) {
            return;
        }
        // Keep one INFO in flight: a backlog on a slow server would delay PINGs and get it marked down.
        boolean isDue = !awaitsInfo && self.since(askedAt) >= infoPeriodMillis();
        if (isDue || askedOnConnection != pingMonitor.link.connection()) {
            awaitsInfo = true;
            askedAt = self.now;
            askedOnConnection = pingMonitor.link.connection();
            pingMonitor.link.send(this::reported, "INFO");
        }
        if (isDown && pingMonitor.isBusy && scriptKilledAt < sdownChangedAt) {
            scriptKilledAt = self.now;
            pingMonitor.link.send(Link.IGNORE_REPLY, "SCRIPT", "KILL");
        }
    }

    private long infoPeriodMillis() {
        if (self.since(slaveofSentAt) < FAST_INFO_MILLIS) {
            return EAGER_MILLIS;
        }
        long usual = self.millis(SentinelTimer.INFO_PERIOD);
        // Send INFO more often to a new master, to discover its replicas as they connect. Do the same for a replica
        // during a failure.
        boolean needsFastInfo = isMaster()
                ? self.since(roleSince) < usual
                : group.master.isDown || group.failover != null || !report.linkIsUp();
        return needsFastInfo ? Math.min(usual, FAST_INFO_MILLIS) : usual;
    }

    void requestInfoSoon() {
        awaitsInfo = false;
        askedAt = SentinelContext.NEVER;
        group.scheduleStep();
    }

    /// Resets this server's failure state and timers after a master switch.
    void resetAfterSwitch() {
        isDown = false;
        failedPromotionAt = SentinelContext.NEVER;
        roleSince = self.now;
        upstreamSince = self.now;
        rebootedAt = SentinelContext.NEVER;
        requestInfoSoon();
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
                fixIfMisconfigured();
            }
            group.scheduleStep();
        });
    }

    private void noteChanges(ServerReport next) {
        if (report.runId().equals(next.runId()) && next.isMaster() && follows(group.master)) {
            promotedAt = self.now;
        }
        if (!report.runId().isEmpty() && !report.runId().equals(next.runId())) {
            rebootedAt = self.now;
            promotedAt = SentinelContext.NEVER;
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

    /// Whether this replica wrongly reports `role:master`. Its offset then cannot be compared with the other
    /// replicas'.
    ///
    /// A replica that was promoted after the master went silent does not count. Another Sentinel promoted it in a
    /// failover, and died before announcing that.
    boolean isStrayMaster() {
        return report.isMaster() && promotedAt < group.master.pingMonitor.aliveAt;
    }

    /// Sends SLAVEOF to a replica that claims to be a master or replicates from the wrong server. It waits first,
    /// because the cause may be a failover that this Sentinel has not heard of yet.
    private void fixIfMisconfigured() {
        boolean acceptsCommands = !isDown && !pingMonitor.isLoading && pingMonitor.canSend();
        if (self.isTilted() || !acceptsCommands || follows(group.master) || !group.hasHealthyMaster()) {
            return;
        }
        long graceMillis =
                report.isMaster() ? 4 * self.millis(SentinelTimer.PUBLISH_PERIOD) : group.failoverTimeoutMillis();
        long stableSince = Math.max(Math.max(roleSince, upstreamSince), Math.max(sdownChangedAt, slaveofSentAt));
        if (self.since(stableSince) > graceMillis) {
            follow(group.master);
            group.note(report.isMaster() ? "+convert-to-slave" : "+fix-slave-config", label());
        }
    }

    boolean follows(Server other) {
        return report.upstream().filter(self.names::admits).filter(other::isAt).isPresent();
    }

    void follow(Server other) {
        sendSlaveof(other.announcedAddress().host(), Integer.toString(other.address.port()));
    }

    void promote() {
        sendSlaveof("NO", "ONE");
    }

    /// Sends SLAVEOF, rewrites the config so that the role survives a restart, and disconnects clients so that they
    /// look up the master again. Only INFO confirms success.
    private void sendSlaveof(String... upstream) {
        Link link = pingMonitor.link;
        link.send(Link.IGNORE_REPLY, "MULTI");
        link.send(this::logIfRejected, "SLAVEOF", upstream);
        link.send(this::logIfRejected, "CONFIG", "REWRITE");
        link.send(this::logIfRejected, "CLIENT", "KILL", "TYPE", "normal");
        link.send(Link.IGNORE_REPLY, "CLIENT", "KILL", "TYPE", "pubsub");
        link.send(Link.IGNORE_REPLY, "EXEC");
        slaveofSentAt = self.now;
        requestInfoSoon();
    }

    private void logIfRejected(RespValue reply) {
        if (reply instanceof RespValue.Failure(String error)) {
            self.emit(new SentinelEffect.LogMessage(announcedAddress() + " refuses to change its role: " + error));
        }
    }

    /// The subscription to this server's hello channel.
    private final class Subscription implements Link.Listener {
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
            if (value instanceof RespValue.Sequence(List<RespValue> parts)
                    && parts.size() == 3
                    && parts.getLast() instanceof RespValue.Bulk(byte[] hello)) {
                Gossip.onHello(self, LosslessUtf8.decode(hello));
            }
        }
    }
}
