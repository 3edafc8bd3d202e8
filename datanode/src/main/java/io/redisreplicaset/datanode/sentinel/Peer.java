package io.redisreplicaset.datanode.sentinel;

import java.util.List;
import java.util.function.UnaryOperator;

/// Another Sentinel that watches the same master, and what it has said about that master.
final class Peer extends Instance {
    final String id;
    long heardAt;
    long askedAt = Self.NEVER;
    long saidDownAt = Self.NEVER;
    Vote vote = Vote.NONE;

    Peer(Group group, Address address, String id) {
        super(group, address, sharedPulse(group.self, address));
        this.id = id;
        this.heardAt = self.now;
    }

    private static Pulse sharedPulse(Self self, Address address) {
        Link.Manners manners = new Link.Manners(() -> login(self), UnaryOperator.identity());
        return self.pulsesOfPeers.computeIfAbsent(address, _ -> new Pulse(self, address, manners, () -> {}));
    }

    /// Sentinels that were given no login for one another share their `requirepass`.
    private static List<String> login(Self self) {
        List<String> given = self.options.login(Option.SENTINEL_USER, Option.SENTINEL_PASS);
        String own = self.identity.password();
        return given.isEmpty() && !own.isEmpty() ? List.of(own) : given;
    }

    /// An opinion counts for a few rounds of questions, so that one lost answer changes nothing.
    boolean saysMasterIsDown() {
        return self.since(saidDownAt) <= 5 * self.millis(Period.ASK_PERIOD);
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
        return pulse.link.isOpen();
    }

    @Override
    void release() {
        if (--pulse.users == 0) {
            pulse.link.close();
            self.pulsesOfPeers.remove(address);
        }
    }
}
