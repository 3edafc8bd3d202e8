package io.redisreplicaset.datanode.command.client;

import java.util.LinkedHashSet;
import java.util.Set;

/// One client's Pub/Sub subscriptions, in subscription order.
public final class Subscriptions {
    /// The number of entries that a hash set holds before its first resize.
    private static final int FEW = 12;

    private Set<KeyBytes> channels = new LinkedHashSet<>();
    private Set<KeyBytes> patterns = new LinkedHashSet<>();
    private Set<KeyBytes> shardChannels = new LinkedHashSet<>();
    private int removedSinceRebuild;

    public Set<KeyBytes> channels() {
        return channels;
    }

    public Set<KeyBytes> patterns() {
        return patterns;
    }

    public Set<KeyBytes> shardChannels() {
        return shardChannels;
    }

    /// Called after an unsubscribe. Hash sets never shrink and the heap budget counts only live subscriptions, so the
    /// sets are rebuilt once more entries have been removed than remain.
    public void onUnsubscribe() {
        if (++removedSinceRebuild > Math.max(FEW, count())) {
            removedSinceRebuild = 0;
            channels = new LinkedHashSet<>(channels);
            patterns = new LinkedHashSet<>(patterns);
            shardChannels = new LinkedHashSet<>(shardChannels);
        }
    }

    public int count() {
        return channels.size() + patterns.size() + shardChannels.size();
    }
}
