package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.Connection;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.Node;
import io.redisreplicaset.datanode.command.Parking;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Clients that go from one master to the next in a planned switchover, and keep their connections.
///
/// A client can go where each of its requests is either answered or has not run: the next master gets the second kind.
/// Who has a request between the two, or counts on something that only this node knows, stays behind and is closed.
final class CarriedClients {
    private static final byte[] NO_REQUEST = {};

    private final EngineCore core;
    private final Node node;

    CarriedClients(EngineCore core, Node node) {
        this.core = core;
        this.node = node;
    }

    /// Sends all on their way who can go. The engine hears of them as of clients that are gone.
    void sendOn() {
        List<Client> leaving = core.clients().all().stream()
                .filter(CarriedClients::canGo)
                // The next master takes a few at a time, and an idle connection is in no hurry.
                .sorted(Comparator.comparing(CarriedClients::isIdle))
                .toList();
        int carried = 0;
        for (Client client : leaving) {
            Optional<byte[]> state = ClientState.of(client, core.stream().offset());
            if (state.isPresent() && client.connection().carryOn(state.get(), bytesOfWaitingRequest(client))) {
                carried++;
            }
        }
        core.pubSub().recent().forget();
        core.log().notice("Clients that are carried over to the next master: " + carried);
    }

    private static boolean canGo(Client client) {
        boolean hasNothingHalfDone = switch (client.parking()) {
            case null -> true;
            case Parking.Postponed postponed -> fits(postponed.request());
            case Parking.ForKeys blocked -> fits(blocked.request());
            case Parking.ForAcks _, Parking.ForTransfer _, Parking.ForDisk _, Parking.ForShutdown _ -> false;
        };
        return client.isOrdinary()
                && !client.isClosing()
                && hasNothingHalfDone
                // A held reply tells of a write that no quorum has confirmed, and this node counts no more.
                && client.heldBytes() == 0
                && client.tracking() == null
                && !client.isMonitor();
    }

    private static boolean fits(Request request) {
        return request.argumentBytes() <= Connection.MAX_CARRIED_BYTES;
    }

    private static boolean isIdle(Client client) {
        return !client.isParked() && client.subscriptions().count() == 0;
    }

    private static byte[] bytesOfWaitingRequest(Client client) {
        return switch (client.parking()) {
            case Parking.Postponed postponed -> bytesOf(postponed.request());
            case Parking.ForKeys blocked -> bytesOf(blocked.request());
            case null, default -> NO_REQUEST;
        };
    }

    private static byte[] bytesOf(Request request) {
        RespWriter out = new RespWriter(256);
        out.request(request);
        return out.toBytes();
    }

    /// A client arrives, between two of its requests. One that can't go on as it was hears why, and is closed.
    ///
    /// @param state as a node of the set vouches for it; empty for a client that has not been served yet
    void receive(Client client, byte[] state) {
        try {
            ClientState.restore(node, client, state);
        } catch (ErrorReply refused) {
            core.log().verbose("Client id=" + client.id() + " can't be carried over: " + refused.text());
            client.closeAfterReply();
            RespWriter lastWords = new RespWriter(256);
            lastWords.error(
                    "READONLY The set has another master, which can't take this connection over: " + refused.text());
            client.connection().send(lastWords.buffer(), 0, lastWords.length());
            client.connection().closeAfterFlush();
        }
    }
}
