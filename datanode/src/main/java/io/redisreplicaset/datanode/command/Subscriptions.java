package io.redisreplicaset.datanode.command;

import java.util.LinkedHashSet;
import java.util.Set;

/// What one client is subscribed to, in the order in which it asked.
public final class Subscriptions {
    /// What the smallest table of a set holds.
    private static final int FEW = 12;

    private Set<KeyBytes> channels = new LinkedHashSet<>();
    private Set<KeyBytes> patterns = new LinkedHashSet<>();
    private Set<KeyBytes> shardChannels = new LinkedHashSet<>();
    private int endedSinceRenewal;

    public Set<KeyBytes> channels() {
        return channels;
    }

    public Set<KeyBytes> patterns() {
        return patterns;
    }

    public Set<KeyBytes> shardChannels() {
        return shardChannels;
    }

    /// A subscription has ended. A set never gives its table up, and only what is subscribed to is counted against the
    /// heap: so the sets are made anew when more have ended than are left.
    void oneHasEnded() {
        if (++endedSinceRenewal > Math.max(FEW, count())) {
            endedSinceRenewal = 0;
            channels = new LinkedHashSet<>(channels);
            patterns = new LinkedHashSet<>(patterns);
            shardChannels = new LinkedHashSet<>(shardChannels);
        }
    }

    public int count() {
        return channels.size() + patterns.size() + shardChannels.size();
    }
}
