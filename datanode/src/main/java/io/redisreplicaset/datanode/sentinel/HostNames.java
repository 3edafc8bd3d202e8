package io.redisreplicaset.datanode.sentinel;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;

/// A non-blocking DNS cache. A miss starts a lookup, and the caller retries later. The last known address is kept while
/// lookups fail.
final class HostNames {
    private static final int MAX_NAMES = 16_384;
    private static final int MAX_PENDING_LOOKUPS = 256;

    private final SentinelContext self;
    private final LinkedHashMap<String, String> ipByName = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<String> pendingLookups = new HashSet<>();

    HostNames(SentinelContext self) {
        this.self = self;
    }

    /// Starts a DNS lookup if the address has a hostname.
    void refresh(Address address) {
        if (!address.isNumeric() && pendingLookups.size() < MAX_PENDING_LOOKUPS && pendingLookups.add(address.host())) {
            self.emit(new SentinelEffect.Resolve(address.host()));
        }
    }

    boolean isResolving(String host) {
        return pendingLookups.contains(host);
    }

    /// Records a DNS lookup's result, and returns whether a new hostname was added to the cache.
    boolean answered(String host, Optional<String> ip) {
        pendingLookups.remove(host);
        boolean isNew = ip.isPresent() && ipByName.put(host, ip.get()) == null;
        if (ipByName.size() > MAX_NAMES) {
            ipByName.pollFirstEntry();
        }
        return isNew;
    }

    /// Whether the Sentinel can use this address now: it is an IP address, or a hostname that is already resolved.
    /// Hostnames require `resolve-hostnames`. An unresolved one starts a DNS lookup.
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

    /// Replaces the hostname with its cached IP address, if there is one.
    Address resolved(Address address) {
        String ip = ipByName.get(address.host());
        return ip == null ? address : new Address(ip, address.port());
    }

    boolean areSame(Address one, Address other) {
        return one.port() == other.port()
                && resolved(one).host().equalsIgnoreCase(resolved(other).host());
    }

    /// The address to announce to clients, servers and other Sentinels.
    Address announced(Address address) {
        return self.options.isOn(Option.ANNOUNCE_HOSTNAMES) ? address : resolved(address);
    }
}
