package io.redisreplicaset.datanode.sentinel;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;

/// What host names stand for. Nothing ever waits for a name server: a name is asked for, and whatever needed it is
/// tried again later. The last known address stays while the name server fails.
final class HostNames {
    private static final int MAX_NAMES = 16_384;
    private static final int MAX_OPEN_QUESTIONS = 256;

    private final Self self;
    private final LinkedHashMap<String, String> ipByName = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<String> asked = new HashSet<>();

    HostNames(Self self) {
        this.self = self;
    }

    /// Asks what a name stands for now.
    void refresh(Address address) {
        if (!address.isNumeric() && asked.size() < MAX_OPEN_QUESTIONS && asked.add(address.host())) {
            self.emit(new SentinelEffect.Resolve(address.host()));
        }
    }

    boolean isAskedFor(String host) {
        return asked.contains(host);
    }

    /// @return whether the name was not known before, and is now
    boolean answered(String host, Optional<String> ip) {
        asked.remove(host);
        boolean isNew = ip.isPresent() && ipByName.put(host, ip.get()) == null;
        if (ipByName.size() > MAX_NAMES) {
            ipByName.pollFirstEntry();
        }
        return isNew;
    }

    /// Whether an address that somebody told of can be used. An unknown name is asked for, where names are allowed.
    boolean admits(Address address) {
        if (address.isNumeric()) {
            return true;
        }
        if (!self.options.isOn(Option.RESOLVE_HOSTNAMES)) {
            return false;
        }
        if (ipByName.containsKey(address.host())) {
            return true;
        }
        refresh(address);
        return false;
    }

    /// The address with an IP address for its host, as far as one is known.
    Address resolved(Address address) {
        String ip = ipByName.get(address.host());
        return ip == null ? address : new Address(ip, address.port());
    }

    boolean areSame(Address one, Address other) {
        return one.port() == other.port()
                && resolved(one).host().equalsIgnoreCase(resolved(other).host());
    }

    /// The address as clients, servers and other Sentinels are told it.
    Address shown(Address address) {
        return self.options.isOn(Option.ANNOUNCE_HOSTNAMES) ? address : resolved(address);
    }
}
