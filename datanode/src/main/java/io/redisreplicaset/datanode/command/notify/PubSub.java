package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.client.Subscriptions;
import io.redisreplicaset.datanode.command.client.Subscriptions.Kind;
import io.redisreplicaset.datanode.resp.RespLimits;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Pub/Sub channels, patterns and their subscribers. Shard channels are a separate namespace; in cluster mode they
/// are local to a shard. Main thread only.
public final class PubSub {
    private static final byte[] MESSAGE = Ascii.bytes("message");
    private static final byte[] SHARD_MESSAGE = Ascii.bytes("smessage");
    private static final byte[] PATTERN_MESSAGE = Ascii.bytes("pmessage");

    private final Map<KeyBytes, Set<Client>> channels = new LinkedHashMap<>();
    private final Map<KeyBytes, Set<Client>> patterns = new LinkedHashMap<>();
    private final Map<KeyBytes, Set<Client>> shardChannels = new LinkedHashMap<>();
    private final RespWriter scratch;
    private final RecentMessages recent = new RecentMessages();
    private final QueryBufferBudget budget;

    public PubSub(QueryBufferBudget budget) {
        this.budget = budget;
        this.scratch = new RespWriter(1024, RespLimits.MAX_OUTPUT_BYTES, budget.memory());
    }

    public void subscribe(Client client, Kind kind, KeyBytes name) {
        Set<KeyBytes> own = client.subscriptions().of(kind);
        if (!own.contains(name)) {
            budget.keep(name);
            table(kind).computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(client);
            own.add(name);
        }
    }

    public void unsubscribe(Client client, Kind kind, KeyBytes name) {
        if (client.subscriptions().of(kind).remove(name)) {
            budget.free(name);
            client.subscriptions().onUnsubscribe();
            table(kind).computeIfPresent(name, (_, clients) -> {
                clients.remove(client);
                return clients.isEmpty() ? null : clients;
            });
        }
    }

    /// Removes all of a client's subscriptions, on disconnect or RESET.
    public void unsubscribeAll(Client client) {
        for (Kind kind : Kind.values()) {
            List.copyOf(client.subscriptions().of(kind)).forEach(name -> unsubscribe(client, kind, name));
        }
    }

    private Map<KeyBytes, Set<Client>> table(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARD_CHANNEL -> shardChannels;
        };
    }

    /// Encodes the push that confirms a command such as SUBSCRIBE. It counts channels and patterns together, and shard
    /// channels apart.
    public static RespWriter confirmation(Client client, String command, Kind kind, @Nullable KeyBytes name) {
        int ofShards = client.subscriptions().shardChannels().size();
        RespWriter push = new RespWriter(128);
        push.protocol(client.protocol());
        push.push(3);
        push.bulk(command);
        push.bulkOrNil(name == null ? null : name.bytes());
        push.integer(
                kind == Kind.SHARD_CHANNEL ? ofShards : client.subscriptions().count() - ofShards);
        return push;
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

    /// Encodes the message once for each protocol version.
    private int deliver(
            Collection<Client> clients, byte[] kind, byte @Nullable [] pattern, byte[] channel, byte[] message) {
        int undelivered = clients.size();
        for (int protocol = 2; protocol <= 3 && undelivered > 0; protocol++) {
            for (Client client : clients) {
                if (client.protocol() != protocol) {
                    continue;
                }
                if (scratch.length() == 0) {
                    encode(protocol, kind, pattern, channel, message);
                    if (undelivered > 1) {
                        scratch.share();
                    }
                }
                client.pushes().announce(scratch);
                undelivered--;
            }
            scratch.clear();
        }
        return clients.size();
    }

    /// Cannot fail, because a keyspace notification is sent in the middle of a write.
    private void encode(int protocol, byte[] kind, byte @Nullable [] pattern, byte[] channel, byte[] message) {
        scratch.beginUnlimited();
        scratch.protocol(protocol);
        scratch.push(pattern == null ? 3 : 4);
        scratch.bulk(kind);
        if (pattern != null) {
            scratch.bulk(pattern);
        }
        scratch.bulk(channel);
        scratch.bulk(message);
    }

    /// The number of deliveries that [#publish] would make.
    public int receivers(byte[] channel) {
        int byPattern = patterns.entrySet().stream()
                .filter(pattern -> GlobPattern.matches(pattern.getKey().bytes(), channel))
                .mapToInt(pattern -> pattern.getValue().size())
                .sum();
        return subscribers(Kind.CHANNEL, new KeyBytes(channel)) + byPattern;
    }

    public int subscribers(Kind kind, KeyBytes name) {
        return table(kind).getOrDefault(name, Set.of()).size();
    }

    /// The channels or patterns that have a subscriber.
    public Collection<KeyBytes> active(Kind kind) {
        return table(kind).keySet();
    }
}
