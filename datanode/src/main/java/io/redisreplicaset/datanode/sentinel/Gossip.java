package io.redisreplicaset.datanode.sentinel;

import java.util.List;

/// Handles hello messages, through which Sentinels discover each other and spread the configuration with the highest
/// epoch.
final class Gossip {
    private Gossip() {}

    static Hello ownHello(MonitoredMaster group, Link over) {
        SentinelContext self = group.self;
        String host = self.options.text(Option.ANNOUNCE_IP);
        int port = (int) self.options.number(Option.ANNOUNCE_PORT);
        Address own = new Address(host.isEmpty() ? over.ownIp() : host, port == 0 ? self.identity.port() : port);
        return new Hello(
                own, self.id, self.epoch, group.name, group.servingMaster().announcedAddress(), group.configEpoch);
    }

    static void onHello(SentinelContext self, String text) {
        if (text.contains(self.id)) {
            return;
        }
        Hello.parse(text).ifPresent(hello -> {
            MonitoredMaster group = self.groups.get(hello.masterName());
            if (group != null && self.advanceEpoch(Math.max(hello.epoch(), hello.configEpoch()), group)) {
                if (self.names.admits(hello.sender())) {
                    registerPeer(group, hello);
                }
                if (hello.configEpoch() > group.configEpoch && self.names.admits(hello.master())) {
                    adopt(group, hello);
                }
            } else if (group != null && hello.configEpoch() > self.epoch && !group.master.isAt(hello.master())) {
                // Another Sentinel announces a different master, but its epoch is implausibly high, so we do not adopt
                // it. The failover may still be real, since redis-sentinel accepts any epoch. To avoid undoing it, stop
                // pointing replicas at our master for a while.
                group.disputedAt = self.now;
            }
        });
    }

    /// Adds or refreshes the sender as a peer. Ids and addresses stay unique, or one Sentinel would have two votes.
    private static void registerPeer(MonitoredMaster group, Hello hello) {
        for (Peer known : group.peers) {
            if (known.id.equals(hello.id()) && known.isAt(hello.sender())) {
                known.helloReceivedAt = group.self.now;
                return;
            }
        }
        boolean hasMoved = group.peers.stream().anyMatch(peer -> peer.id.equals(hello.id()));
        removeConflictingPeers(group, hello);
        if (group.peers.size() == MonitoredMaster.MAX_PEERS) {
            return;
        }
        Peer peer = new Peer(group, hello.sender(), hello.id());
        group.peers.add(peer);
        group.note(hasMoved ? "+sentinel-address-update" : "+sentinel", peer.label());
        group.self.changed();
        group.scheduleStep();
    }

    private static void removeConflictingPeers(MonitoredMaster group, Hello hello) {
        for (Peer known : List.copyOf(group.peers)) {
            if (known.id.equals(hello.id())) {
                group.note(
                        "+sentinel-address-switch",
                        group.master.label() + " ip " + hello.sender().host() + " port "
                                + hello.sender().port() + " for " + hello.id());
            } else if (known.isAt(hello.sender())) {
                group.note("+sentinel-invalid-addr", known.label());
            } else {
                continue;
            }
            known.release();
            group.peers.remove(known);
        }
    }

    /// Adopts the master from a hello message with a higher config epoch. Cancels this Sentinel's own failover,
    /// which started from an outdated configuration.
    private static void adopt(MonitoredMaster group, Hello hello) {
        if (!group.servingMaster().isMaster()) {
            group.switchTo(group.servingMaster().address);
        }
        group.configEpoch = hello.configEpoch();
        group.failover = null;
        group.self.changed();
        if (!group.master.isAt(hello.master())) {
            Address old = group.master.announcedAddress();
            group.warn(
                    "+config-update-from",
                    "sentinel " + hello.id() + " " + hello.sender().words() + " @ " + group.name + " " + old.words());
            group.switchTo(hello.master());
            group.reconfigureClients("observer", old, group.master.announcedAddress());
        }
    }
}
