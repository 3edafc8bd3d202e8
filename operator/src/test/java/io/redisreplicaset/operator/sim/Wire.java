package io.redisreplicaset.operator.sim;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A simulated TCP connection: ordered and lossless until one side closes it or its machine fails.
final class Wire<M> {
    /// One endpoint. Its callbacks run in the order in which the peer sent and closed.
    interface End<M> {
        /// Called on the client side only, when the connection is established.
        default void opened() {}

        void received(M message);

        /// The other end closed, or refused.
        void closed();
    }

    private final Network network;
    private final String clientHost;
    private final String serverHost;
    private final Lane toServer;
    private final Lane toClient;
    private final End<M> client;
    private @Nullable End<M> server;
    private boolean clientIsGone;
    private boolean serverIsGone;
    private boolean clientVanished;
    private boolean serverVanished;

    private Wire(Network network, String clientHost, String serverHost, Function<Wire<M>, End<M>> client) {
        this.network = network;
        this.clientHost = clientHost;
        this.serverHost = serverHost;
        this.toServer = new Lane(network, clientHost, serverHost);
        this.toClient = new Lane(network, serverHost, clientHost);
        this.client = client.apply(this);
    }

    /// Starts to open a connection.
    ///
    /// @param acceptor supplies the server endpoint when the request arrives; empty refuses the connection
    static <M> Wire<M> open(
            Network network,
            String clientHost,
            String serverHost,
            Function<Wire<M>, End<M>> client,
            Function<Wire<M>, Optional<? extends End<M>>> acceptor) {
        Wire<M> wire = new Wire<>(network, clientHost, serverHost, client);
        wire.toServer.send(() -> {
            if (wire.clientIsGone) {
                return;
            }
            Optional<? extends End<M>> answer = acceptor.apply(wire);
            if (answer.isEmpty()) {
                wire.closeAsServer();
                return;
            }
            wire.server = answer.get();
            wire.toClient.send(() -> {
                if (!wire.clientIsGone) {
                    wire.client.opened();
                }
            });
        });
        return wire;
    }

    void sendAsClient(M message) {
        if (clientIsGone) {
            return;
        }
        toServer.send(() -> {
            End<M> end = server;
            if (end != null && !serverIsGone) {
                end.received(message);
            } else if (serverVanished) {
                // TCP retransmits until the machine is up again and resets the unknown connection.
                network.whenUp(serverHost, this::resetClient);
            }
        });
    }

    void sendAsServer(M message) {
        if (serverIsGone) {
            return;
        }
        toClient.send(() -> {
            if (!clientIsGone) {
                client.received(message);
            } else if (clientVanished) {
                network.whenUp(clientHost, this::resetServer);
            }
        });
    }

    void closeAsClient() {
        if (!clientIsGone) {
            clientIsGone = true;
            resetServer();
        }
    }

    void closeAsServer() {
        if (!serverIsGone) {
            serverIsGone = true;
            resetClient();
        }
    }

    private void resetServer() {
        toServer.send(() -> {
            End<M> end = server;
            if (end != null && !serverIsGone) {
                serverIsGone = true;
                end.closed();
            }
        });
    }

    private void resetClient() {
        toClient.send(() -> {
            if (!clientIsGone) {
                clientIsGone = true;
                client.closed();
            }
        });
    }

    /// Simulates a failure of the client's machine. The client receives nothing more, and the peer notices only
    /// when the machine is up again and answers a packet with a reset.
    void vanishAsClient() {
        clientIsGone = true;
        clientVanished = true;
    }

    void vanishAsServer() {
        serverIsGone = true;
        serverVanished = true;
    }
}
