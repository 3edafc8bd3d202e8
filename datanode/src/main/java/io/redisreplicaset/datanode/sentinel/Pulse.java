package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;

/// The link for commands to a server or Sentinel, and what pings on it tell.
final class Pulse implements Link.User {
    /// For each group that uses the link. Whoever stands still is sent no more than this.
    private static final int MAX_OPEN_REQUESTS = 100;

    final Link link;
    int users;
    long repliedAt;
    long aliveAt;

    /// When the other side last said PONG: a server that loads is alive, and does not serve.
    long servedAt = Self.NEVER;

    /// A script keeps the server from answering.
    boolean isBusy;

    /// A server that loads its data takes no orders.
    boolean isLoading;

    private final Self self;
    private final Runnable onOpen;
    private long pingedAt = Self.NEVER;
    private long owedSince;

    Pulse(Self self, Address address, Link.Manners manners, Runnable onOpen) {
        this.self = self;
        this.onOpen = onOpen;
        this.link = new Link(self, address, manners, "cmd", this);
        repliedAt = self.now;
        aliveAt = self.now;
        owedSince = self.now;
    }

    void beat(long downAfterMillis) {
        long periodMillis = Math.min(downAfterMillis, self.millis(Period.PING_PERIOD));
        if (Math.min(silenceMillis(), self.since(repliedAt)) > downAfterMillis / 2) {
            link.closeIfOld();
        }
        link.keepOpen(periodMillis / 2);
        if (hasRoom() && self.since(pingedAt) >= periodMillis) {
            ping();
        }
    }

    /// Whether a request can be sent now.
    boolean hasRoom() {
        return link.isOpen() && link.openRequests() < MAX_OPEN_REQUESTS * users;
    }

    /// For how long a sign of life has been owed: since the first ping without a good reply, or the loss of the link.
    long silenceMillis() {
        return owedSince == Self.NEVER ? 0 : self.since(owedSince);
    }

    private void ping() {
        pingedAt = self.now;
        expectSignOfLife();
        link.send(this::answered, "PING");
    }

    private void expectSignOfLife() {
        if (owedSince == Self.NEVER) {
            owedSince = self.now;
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
            owedSince = Self.NEVER;
        }
    }

    @Override
    public void opened() {
        ping();
        onOpen.run();
    }

    @Override
    public void lost() {
        expectSignOfLife();
    }

    /// With a reply too many, no later one could be matched with its request.
    @Override
    public void pushed(RespValue value) {
        link.close();
    }
}
