package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.client.Subscriptions;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Pub/Sub channels, patterns and their subscribers. Shard channels are a separate namespace; in cluster mode they
/// are local to a shard. Main thread only.
public final class PubSub {
    private static final byte[] MESSAGE = Ascii.bytes("message");
    private static final byte[] SHARD_MESSAGE = Ascii.bytes("smessage");
    private static final byte[] PATTERN_MESSAGE = Ascii.bytes("pmessage");

    private final Map<KeyBytes, Set<Client>> channels = new LinkedHashMap<>();
    private final Map<KeyBytes, Set<Client>> patterns = new LinkedHashMap<>();
    private final Map<KeyBytes, Set<Client>> shardChannels = new LinkedHashMap<>();
    private final RespWriter scratch = new RespWriter(1024);
    private final RecentMessages recent = new RecentMessages();
    private final QueryBufferBudget budget;

    public PubSub(QueryBufferBudget budget) {
        this.budget = budget;
    }

    /// Subscribes the client to a channel, and returns whether the subscription is new.
    public boolean subscribe(Client client, KeyBytes channel) {
        return add(channels, client.subscriptions().channels(), channel, client);
    }

    /// Unsubscribes the client from a channel, and returns whether the client was subscribed.
    public boolean unsubscribe(Client client, KeyBytes channel) {
        return remove(channels, client.subscriptions().channels(), channel, client);
    }

    /// Subscribes the client to a pattern, and returns whether the subscription is new.
    public boolean subscribePattern(Client client, KeyBytes pattern) {
        return add(patterns, client.subscriptions().patterns(), pattern, client);
    }

    /// Unsubscribes the client from a pattern, and returns whether the client was subscribed.
    public boolean unsubscribePattern(Client client, KeyBytes pattern) {
        return remove(patterns, client.subscriptions().patterns(), pattern, client);
    }

    /// Subscribes the client to a shard channel, and returns whether the subscription is new.
    public boolean subscribeShard(Client client, KeyBytes channel) {
        return add(shardChannels, client.subscriptions().shardChannels(), channel, client);
    }

    /// Unsubscribes the client from a shard channel, and returns whether the client was subscribed.
    public boolean unsubscribeShard(Client client, KeyBytes channel) {
        return remove(shardChannels, client.subscriptions().shardChannels(), channel, client);
    }

    /// Removes all of a client's subscriptions, on disconnect or RESET.
    public void unsubscribeAll(Client client) {
        List.copyOf(client.subscriptions().shardChannels()).forEach(channel -> unsubscribeShard(client, channel));
        List.copyOf(client.subscriptions().channels()).forEach(channel -> unsubscribe(client, channel));
        List.copyOf(client.subscriptions().patterns()).forEach(pattern -> unsubscribePattern(client, pattern));
    }

    private boolean add(Map<KeyBytes, Set<Client>> all, Collection<KeyBytes> own, KeyBytes name, Client client) {
        if (own.contains(name)) {
            return false;
        }
        budget.keep(name);
        all.computeIfAbsent(name, n -> new LinkedHashSet<>()).add(client);
        return own.add(name);
    }

    private boolean remove(Map<KeyBytes, Set<Client>> all, Collection<KeyBytes> own, KeyBytes name, Client client) {
        if (!own.remove(name)) {
            return false;
        }
        budget.free(name);
        client.subscriptions().onUnsubscribe();
        all.computeIfPresent(name, (_, clients) -> {
            clients.remove(client);
            return clients.isEmpty() ? null : clients;
        });
        return true;
    }

    /// Sends a message to all channel and pattern subscribers.
    ///
    /// @return the number of deliveries; a client counts once for the channel and once per matching pattern
    public int publish(byte[] channel, byte[] message) {
        recent.add(false, channel, message);
        int receivers = 0;
        Set<Client> direct = channels.get(new KeyBytes(channel));
        if (direct != null) {
            receivers += deliver(direct, MESSAGE, null, channel, message);
        }
        for (Map.Entry<KeyBytes, Set<Client>> pattern : patterns.entrySet()) {
            if (GlobPattern.matches(pattern.getKey().bytes(), channel)) {
                receivers += deliver(
                        pattern.getValue(), PATTERN_MESSAGE, pattern.getKey().bytes(), channel, message);
            }
        }
        return receivers;
    }

    /// Sends a message to the subscribers of a shard channel. Patterns do not match shard channels.
    ///
    /// @return the number of receivers
    public int publishShard(byte[] channel, byte[] message) {
        recent.add(true, channel, message);
        Set<Client> listeners = shardChannels.get(new KeyBytes(channel));
        return listeners == null ? 0 : deliver(listeners, SHARD_MESSAGE, null, channel, message);
    }

    public RecentMessages recent() {
        return recent;
    }

    /// Sends a subscriber the messages that it missed while its connection was moved here from the previous master.
    /// They are taken from the [#recent] message buffer.
    public void deliverRecent(Client client) {
        Subscriptions own = client.subscriptions();
        List<Client> alone = List.of(client);
        for (RecentMessages.Message each : recent.all()) {
            Set<KeyBytes> names = each.isOfShard() ? own.shardChannels() : own.channels();
            if (names.contains(new KeyBytes(each.channel()))) {
                deliver(alone, each.isOfShard() ? SHARD_MESSAGE : MESSAGE, null, each.channel(), each.text());
            }
            for (KeyBytes pattern : own.patterns()) {
                if (!each.isOfShard() && GlobPattern.matches(pattern.bytes(), each.channel())) {
                    deliver(alone, PATTERN_MESSAGE, pattern.bytes(), each.channel(), each.text());
                }
            }
        }
    }

    private int deliver(
            Collection<Client> clients,
            byte[] kind,
            byte @org.jspecify.annotations.Nullable [] pattern,
            byte[] channel,
            byte[] message) {
        int encodedFor = 0;
        for (Client client : clients) {
            if (client.protocol() != encodedFor) {
                encodedFor = client.protocol();
                scratch.clear();
                scratch.protocol(encodedFor);
                scratch.push(pattern == null ? 3 : 4);
                scratch.bulk(kind);
                if (pattern != null) {
                    scratch.bulk(pattern);
                }
                scratch.bulk(channel);
                scratch.bulk(message);
            }
            client.pushes().announce(scratch.buffer(), 0, scratch.length());
        }
        scratch.clear(); // clear() also shrinks the buffer, so that a large message does not keep using heap
        return clients.size();
    }

    /// The number of deliveries that [#publish] would make.
    public int receivers(byte[] channel) {
        int byPattern = patterns.entrySet().stream()
                .filter(pattern -> GlobPattern.matches(pattern.getKey().bytes(), channel))
                .mapToInt(pattern -> pattern.getValue().size())
                .sum();
        return subscribers(new KeyBytes(channel)) + byPattern;
    }

    public int subscribers(KeyBytes channel) {
        return channels.getOrDefault(channel, Set.of()).size();
    }

    public int shardSubscribers(KeyBytes channel) {
        return shardChannels.getOrDefault(channel, Set.of()).size();
    }

    public int channelCount() {
        return channels.size();
    }

    public int patternCount() {
        return patterns.size();
    }

    /// Channels with a subscriber.
    public Collection<KeyBytes> allChannels() {
        return channels.keySet();
    }

    public Collection<KeyBytes> allShardChannels() {
        return shardChannels.keySet();
    }
}
