package io.redisreplicaset.datanode.command.client;

import java.util.LinkedHashSet;
import java.util.Set;

/// One client's Pub/Sub subscriptions, in subscription order.
public final class Subscriptions {
    public enum Kind {
        CHANNEL,
        PATTERN,
        SHARD_CHANNEL
    }

    /// A Java `HashSet` holds this many entries before it first grows, so rebuilding a smaller one would save no
    /// memory.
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

    public Set<KeyBytes> of(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARD_CHANNEL -> shardChannels;
        };
    }

    /// Called after an unsubscribe. Rebuilds the subscription sets once more than half of their entries have been
    /// removed. A Java `HashSet` never shrinks, so it would keep memory that the heap budget no longer counts.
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
