package io.redisreplicaset.datanode.command.family.pubsub;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.MAY_REPLICATE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.PUBSUB;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.SUBSCRIBED;

import io.redisreplicaset.datanode.acl.Channels;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.Subscriptions.Kind;
import io.redisreplicaset.datanode.command.cluster.Broadcaster;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// SUBSCRIBE, PUBLISH and PUBSUB, and their shard channel variants.
public final class PubSubCommands {
    /// A reserved Pub/Sub channel. A master publishes to it to tell its replicas that a new epoch has begun.
    ///
    /// Clients may never publish to it, because replicas would trust a forged message. This also holds on a
    /// standalone node, since a replica set may replicate from one.
    private static final byte[] EPOCH_CHANNEL = HistoryMarker.CHANNEL.getBytes(StandardCharsets.US_ASCII);

    private PubSubCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.PUBSUB, "subscribe", -2, "2.0.0", "Subscribes to channels.")
                .arguments("channel...")
                .complexity("O(N)")
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, SUBSCRIBED)
                .channels(Channels.ALL)
                .runs(in -> subscribe(in, "subscribe", Kind.CHANNEL)));
        table.add(define(CommandGroup.PUBSUB, "unsubscribe", -1, "2.0.0", "Unsubscribes from channels.")
                .arguments("[channel...]")
                .complexity("O(N)")
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, SUBSCRIBED)
                .runs(in -> unsubscribe(in, "unsubscribe", Kind.CHANNEL)));
        table.add(define(CommandGroup.PUBSUB, "psubscribe", -2, "2.0.0", "Subscribes to channel patterns.")
                .arguments("pattern:pattern...")
                .complexity("O(N)")
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, SUBSCRIBED)
                .channels(Channels.PATTERNS)
                .runs(in -> subscribe(in, "psubscribe", Kind.PATTERN)));
        table.add(define(CommandGroup.PUBSUB, "punsubscribe", -1, "2.0.0", "Unsubscribes from channel patterns.")
                .arguments("[pattern:pattern...]")
                .complexity("O(N+M)")
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, SUBSCRIBED)
                .runs(in -> unsubscribe(in, "punsubscribe", Kind.PATTERN)));
        table.add(define(CommandGroup.PUBSUB, "publish", 3, "2.0.0", "Sends a message to a channel.")
                .arguments("channel message")
                .complexity("O(N+M)")
                .flags(PUBSUB, LOADING, STALE, FAST, MAY_REPLICATE)
                .channels(Channels.FIRST)
                .runs(PubSubCommands::publish));
        table.add(define(CommandGroup.PUBSUB, "ssubscribe", -2, "7.0.0", "Subscribes to shard channels.")
                .arguments("shardchannel...")
                .complexity("O(N)")
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, SUBSCRIBED)
                .channels(Channels.ALL)
                .keys(1, -1, KeyUse.NO_KEY)
                .runs(in -> subscribe(in, "ssubscribe", Kind.SHARD_CHANNEL)));
        table.add(define(CommandGroup.PUBSUB, "sunsubscribe", -1, "7.0.0", "Unsubscribes from shard channels.")
                .arguments("[shardchannel...]")
                .complexity("O(N)")
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, SUBSCRIBED)
                .keys(1, -1, KeyUse.NO_KEY)
                .runs(in -> unsubscribe(in, "sunsubscribe", Kind.SHARD_CHANNEL)));
        table.add(define(CommandGroup.PUBSUB, "spublish", 3, "7.0.0", "Sends a message to a shard channel.")
                .arguments("shardchannel message")
                .complexity("O(N)")
                .flags(PUBSUB, LOADING, STALE, FAST, MAY_REPLICATE)
                .channels(Channels.FIRST)
                .key(KeyUse.NO_KEY)
                .runs(PubSubCommands::publishToShard));
        table.add(define(CommandGroup.PUBSUB, "pubsub", -2, "2.8.0", "Inspects Pub/Sub subscriptions.")
                .sub(
                        named("channels", -2, "2.8.0", "Lists the channels that have subscribers.")
                                .arguments("[pattern:pattern]")
                                .help("[<pattern>]")
                                .complexity("O(N)")
                                .flags(PUBSUB, LOADING, STALE),
                        in -> list(in, in.pubSub().active(Kind.CHANNEL)))
                .sub(
                        named("numpat", 2, "2.8.0", "Counts the patterns that have subscribers.")
                                .help("")
                                .complexity("O(1)")
                                .flags(PUBSUB, LOADING, STALE),
                        in -> in.reply()
                                .integer(in.pubSub().active(Kind.PATTERN).size()))
                .sub(
                        named("numsub", -2, "2.8.0", "Counts the subscribers of each given channel.")
                                .arguments("[channel...]")
                                .help("[<channel> ...]")
                                .complexity("O(N)")
                                .flags(PUBSUB, LOADING, STALE),
                        in -> count(in, Kind.CHANNEL))
                .sub(
                        named("shardchannels", -2, "7.0.0", "Lists the shard channels that have subscribers.")
                                .arguments("[pattern:pattern]")
                                .help("[<pattern>]")
                                .complexity("O(N)")
                                .flags(PUBSUB, LOADING, STALE),
                        in -> list(in, in.pubSub().active(Kind.SHARD_CHANNEL)))
                .sub(
                        named("shardnumsub", -2, "7.0.0", "Counts the subscribers of each given shard channel.")
                                .arguments("[shardchannel...]")
                                .help("[<shardchannel> ...]")
                                .complexity("O(N)")
                                .flags(PUBSUB, LOADING, STALE),
                        in -> count(in, Kind.SHARD_CHANNEL))
                .sub(HelpText.since("6.2.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static void subscribe(Invocation in, String verb, Kind kind) {
        if (kind == Kind.SHARD_CHANNEL && in.isInTransaction()) {
            throw new ErrorReply("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
        }
        for (int i = 1; i < in.count(); i++) {
            KeyBytes name = new KeyBytes(in.bytes(i));
            in.pubSub().subscribe(in.client(), kind, name);
            confirm(in, verb, kind, name);
        }
    }

    /// Ends and confirms the subscriptions that the request names, or all of this kind if none is named.
    private static void unsubscribe(Invocation in, String verb, Kind kind) {
        Collection<KeyBytes> all = in.client().subscriptions().of(kind);
        if (in.count() > 1) {
            for (int i = 1; i < in.count(); i++) {
                unsubscribe(in, verb, kind, new KeyBytes(in.bytes(i)));
            }
        } else if (all.isEmpty()) {
            confirm(in, verb, kind, null);
        } else {
            List.copyOf(all).forEach(name -> unsubscribe(in, verb, kind, name));
        }
    }

    private static void unsubscribe(Invocation in, String verb, Kind kind, KeyBytes name) {
        in.pubSub().unsubscribe(in.client(), kind, name);
        confirm(in, verb, kind, name);
    }

    private static void confirm(Invocation in, String verb, Kind kind, @Nullable KeyBytes name) {
        RespWriter push = PubSub.confirmation(in.client(), verb, kind, name);
        // Sent as a push, so the confirmation arrives even under CLIENT REPLY OFF.
        in.client().pushes().deliver(push);
    }

    private static void publish(Invocation in) {
        if (!in.client().isUpstream() && Arrays.equals(in.bytes(1), EPOCH_CHANNEL)) {
            throw new ErrorReply("ERR Channel " + HistoryMarker.CHANNEL
                    + " is reserved for the epoch markers of the set. Clients cannot publish to it");
        }
        byte[] channel = in.bytes(1);
        byte[] message = in.bytes(2);
        Optional<Broadcaster> broadcaster = in.node().cluster().broadcaster();
        boolean isBroadcast = broadcaster.isPresent() && in.client().isOrdinary();
        if (isBroadcast && !broadcaster.get().publish(channel, message)) {
            in.reply().integer(in.pubSub().receivers(channel));
            return;
        }
        int receivers = in.pubSub().publish(channel, message);
        in.propagateAnyway();
        in.reply().integer(receivers);
    }

    private static void publishToShard(Invocation in) {
        int receivers = in.pubSub().publishShard(in.bytes(1), in.bytes(2));
        in.propagateAnyway();
        in.reply().integer(receivers);
    }

    /// PUBSUB CHANNELS and SHARDCHANNELS: replies with all active channels, or those that match the pattern argument.
    private static void list(Invocation in, Collection<KeyBytes> all) {
        if (in.count() > 3) {
            throw ErrorReply.subcommandSyntax(in.text(1), "PUBSUB");
        }
        Collection<KeyBytes> found = all;
        if (in.count() == 3) {
            byte[] pattern = in.bytes(2);
            found = all.stream()
                    .filter(channel -> GlobPattern.matches(pattern, channel.bytes(), in::spend))
                    .toList();
        }
        in.reply().array(found.size());
        found.forEach(channel -> in.reply().bulk(channel.bytes()));
    }

    private static void count(Invocation in, Kind kind) {
        in.reply().array((in.count() - 2) * 2);
        for (int i = 2; i < in.count(); i++) {
            in.reply().bulk(in.bytes(i));
            in.reply().integer(in.pubSub().subscribers(kind, new KeyBytes(in.bytes(i))));
        }
    }
}
