package io.redisreplicaset.datanode.sentinel;

import java.util.List;
import java.util.function.UnaryOperator;

/// Another Sentinel that monitors the same master, with its latest down report and vote.
final class Peer extends Instance {
    final String id;
    long helloReceivedAt;
    long askedAt = SentinelContext.NEVER;
    long reportedDownAt = SentinelContext.NEVER;
    Vote vote = Vote.NONE;

    Peer(MonitoredMaster group, Address address, String id) {
        super(group, address, sharedPingMonitor(group.self, address));
        this.id = id;
        this.helloReceivedAt = self.now;
    }

    private static PingMonitor sharedPingMonitor(SentinelContext self, Address address) {
        Link.Settings settings = new Link.Settings(() -> login(self), UnaryOperator.identity());
        return self.peerPingMonitors.computeIfAbsent(address, _ -> new PingMonitor(self, address, settings, () -> {}));
    }

    /// Without `sentinel-pass`, a Sentinel authenticates to its peers with its own `requirepass`.
    private static List<String> login(SentinelContext self) {
        List<String> given = self.options.login(Option.SENTINEL_USER, Option.SENTINEL_PASS);
        String own = self.identity.password();
        return given.isEmpty() && !own.isEmpty() ? List.of(own) : given;
    }

    /// Whether this peer recently reported the master as down. A report stays valid for five query periods, so that
    /// one lost reply has no effect.
    boolean reportsMasterDown() {
        return self.since(reportedDownAt) <= 5 * self.millis(SentinelTimer.ASK_PERIOD);
    }

    @Override
    String kind() {
        return "sentinel";
    }

    @Override
    String name() {
        return id;
    }

    @Override
    boolean isConnected() {
        return pingMonitor.link.isOpen();
    }

    @Override
    void release() {
        if (--pingMonitor.users == 0) {
            pingMonitor.link.close();
            self.peerPingMonitors.remove(address);
        }
    }
}
