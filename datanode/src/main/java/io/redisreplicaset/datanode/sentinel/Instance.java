package io.redisreplicaset.datanode.sentinel;

/// A monitored master, replica or peer Sentinel.
abstract sealed class Instance permits Server, Peer {
    final SentinelContext self;
    final MonitoredMaster group;
    final Address address;
    final PingMonitor pingMonitor;

    /// Whether the instance is subjectively down (SDOWN).
    boolean isDown;

    /// When `isDown` last changed.
    long sdownChangedAt = SentinelContext.NEVER;

    long helloSentAt = SentinelContext.NEVER;

    Instance(MonitoredMaster group, Address address, PingMonitor pingMonitor) {
        this.self = group.self;
        this.group = group;
        this.address = address;
        this.pingMonitor = pingMonitor;
        pingMonitor.users++;
    }

    /// `master`, `slave` or `sentinel`.
    abstract String kind();

    abstract String name();

    abstract boolean isConnected();

    /// Closes the connections to this server or Sentinel. A connection that is also used for another monitored
    /// master stays open.
    abstract void release();

    boolean seemsDown() {
        return pingMonitor.silenceMillis() > group.downAfterMillis();
    }

    /// Sends a PING and a hello message if they are due.
    void probe() {
        pingMonitor.tick(group.downAfterMillis());
        if (pingMonitor.canSend() && self.since(helloSentAt) >= self.millis(SentinelTimer.PUBLISH_PERIOD)) {
            helloSentAt = self.now;
            pingMonitor.link.send(
                    Link.IGNORE_REPLY,
                    "PUBLISH",
                    Hello.CHANNEL,
                    Gossip.ownHello(group, pingMonitor.link).text());
        }
    }

    final void updateSdown() {
        if (seemsDown() != isDown) {
            isDown = !isDown;
            sdownChangedAt = self.now;
            group.warn(isDown ? "+sdown" : "-sdown", label());
        }
    }

    final boolean isMaster() {
        return equals(group.master);
    }

    final Address announcedAddress() {
        return self.names.announced(address);
    }

    final boolean isAt(Address other) {
        return self.names.areSame(address, other);
    }

    /// Identifies the instance in event payloads.
    final String label() {
        String own = kind() + " " + name() + " " + announcedAddress().words();
        return isMaster()
                ? own
                : own + " @ " + group.name + " "
                        + group.master.announcedAddress().words();
    }
}
