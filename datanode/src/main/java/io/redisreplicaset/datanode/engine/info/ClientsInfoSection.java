package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.HoldReason;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.state.ClientState;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `INFO clients`.
public record ClientsInfoSection(Environment env, ClientState clientState) implements InfoSource {
    @Override
    public void describe(String section, InfoLines lines) {
        if (!section.equals("clients")) {
            return;
        }
        lines.add("connected_clients", count(client -> !client.isReplica()))
                .add("cluster_connections", 0)
                .add("maxclients", env.settings().getLong(Directives.MAX_CLIENTS))
                .add(
                        "client_recent_max_input_buffer",
                        max(client -> client.connection().inputBytes()))
                .add(
                        "client_recent_max_output_buffer",
                        max(client -> client.connection().pendingBytes()))
                .add("blocked_clients", count(Client::isBlocked))
                .add("tracking_clients", clientState.invalidations().trackingClients())
                .add("pubsub_clients", count(client -> client.subscriptions().count() > 0))
                .add(
                        "watching_clients",
                        count(client -> !client.watched().keys().isEmpty()))
                .add("clients_in_timeout_table", count(ClientsInfoSection::waitsForTime))
                .add("total_watched_keys", clientState.watches().keyCount())
                .add("total_blocking_keys", clientState.watches().waits().keyCount())
                .add(
                        "total_blocking_keys_on_nokey",
                        clientState.watches().waits().neededKeyCount());
        clientState.pause().describe(lines, env.clock().unixMillis());
        lines.add("held_requests", heldRequests());
    }

    private String heldRequests() {
        Map<HoldReason, Long> counts = clientState.clients().all().stream()
                .flatMap(client -> Stream.ofNullable(client.holdReason()))
                .collect(Collectors.groupingBy(reason -> reason, Collectors.counting()));
        return Stream.of(HoldReason.values())
                .map(reason -> reason.name().toLowerCase(Locale.ROOT) + "=" + counts.getOrDefault(reason, 0L))
                .collect(Collectors.joining(","));
    }

    private long count(Predicate<Client> condition) {
        return clientState.clients().all().stream().filter(condition).count();
    }

    private long max(ToLongFunction<Client> bytes) {
        return clientState.clients().all().stream().mapToLong(bytes).max().orElse(0);
    }

    private static boolean waitsForTime(Client client) {
        return switch (client.blockReason()) {
            case BlockReason.ForKeys keys -> keys.deadlineNanos() != Long.MAX_VALUE;
            case BlockReason.ForAcks acks -> acks.deadlineNanos() != Long.MAX_VALUE;
            case null, default -> false;
        };
    }
}
