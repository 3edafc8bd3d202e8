package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;

/// Owns the command link to a server or Sentinel, and tracks its liveness with PING.
final class PingMonitor implements Link.Listener {
    /// Limits the unanswered commands on a connection, so that they do not pile up at a stalled server. A
    /// connection that serves N monitored masters gets N times this limit.
    private static final int MAX_OPEN_REQUESTS = 100;

    final Link link;
    int users;
    long repliedAt;
    long aliveAt;

    /// The time of the last PONG. A -LOADING reply counts as alive but does not update this.
    long servedAt = SentinelContext.NEVER;

    /// Whether the last PING returned -BUSY because a script is running.
    boolean isBusy;

    /// Whether the last PING returned -LOADING. A loading server rejects role changes.
    boolean isLoading;

    private final SentinelContext self;
    private final Runnable onOpen;
    private long pingedAt = SentinelContext.NEVER;
    private long awaitingReplySince;

    PingMonitor(SentinelContext self, Address address, Link.Settings settings, Runnable onOpen) {
        this.self = self;
        this.onOpen = onOpen;
        this.link = new Link(self, address, settings, "cmd", this);
        repliedAt = self.now;
        aliveAt = self.now;
        awaitingReplySince = self.now;
    }

    void tick(long downAfterMillis) {
        long periodMillis = Math.min(downAfterMillis, self.millis(SentinelTimer.PING_PERIOD));
        if (Math.min(silenceMillis(), self.since(repliedAt)) > downAfterMillis / 2) {
            link.closeIfOld();
        }
        link.keepOpen(periodMillis / 2);
        if (canSend() && self.since(pingedAt) >= periodMillis) {
            ping();
        }
    }

    /// Whether a request can be sent now.
    boolean canSend() {
        return link.isOpen() && link.openRequests() < MAX_OPEN_REQUESTS * users;
    }

    /// Milliseconds since the first PING without a valid reply, or since the link was lost; 0 if neither applies.
    long silenceMillis() {
        return awaitingReplySince == SentinelContext.NEVER ? 0 : self.since(awaitingReplySince);
    }

    private void ping() {
        pingedAt = self.now;
        startReplyTimer();
        link.send(this::answered, "PING");
    }

    private void startReplyTimer() {
        if (awaitingReplySince == SentinelContext.NEVER) {
            awaitingReplySince = self.now;
        }
    }

    private void answered(RespValue reply) {
        String text = reply.asText();
        repliedAt = self.now;
        isBusy = text.startsWith("BUSY");
        isLoading = text.startsWith("LOADING");
        boolean serves = text.equals("PONG");
        if (serves) {
            servedAt = self.now;
        }
        if (serves || isLoading || text.startsWith("MASTERDOWN")) {
            aliveAt = self.now;
            awaitingReplySince = SentinelContext.NEVER;
        }
    }

    @Override
    public void opened() {
        ping();
        onOpen.run();
    }

    @Override
    public void lost() {
        startReplyTimer();
    }

    /// Closes the link: after an unexpected reply, later replies could not be matched to their requests.
    @Override
    public void pushed(RespValue value) {
        link.close();
    }
}
