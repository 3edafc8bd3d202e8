package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.Parking;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Clients whose request waits: for the end of a pause, for replicas, for another server, for the disk, or for the end
/// of the process. Nothing more of theirs is run before they have their answer.
final class ParkedClients {
    /// What a client gets at last.
    interface Service {
        /// Runs the request that waited. The client may be parked again behind it.
        void run(Client client, Request request);

        void answer(Client client, Consumer<RespWriter> answer);

        /// The same in the middle of somebody else's requests.
        void answerMeanwhile(Client client, Consumer<RespWriter> answer);
    }

    private final EngineCore core;
    private final ProcessControl process;
    private final PauseGate pause;
    private final Admission admission;
    private final Service service;
    private final FreedClients freed;
    private final List<Client> clients = new ArrayList<>();

    ParkedClients(
            EngineCore core,
            Engine.Parts parts,
            PauseGate pause,
            Admission admission,
            Service service,
            FreedClients freed) {
        this.freed = freed;
        this.core = core;
        this.process = parts.process();
        this.pause = pause;
        this.admission = admission;
        this.service = service;
    }

    void add(Client client) {
        clients.add(client);
    }

    void remove(Client client) {
        clients.remove(client);
    }

    /// Serves those who have what they waited for.
    void serve(long nowNanos) {
        if (clients.isEmpty()) {
            return;
        }
        long nowMillis = core.clock().unixMillis();
        pause.endIfOver(nowMillis);
        for (Client client : List.copyOf(clients)) {
            switch (client.parking()) {
                case null -> clients.remove(client);
                case Parking.Postponed(Request request, var _, Parking.Until until) -> {
                    boolean isDue = switch (until) {
                        case END_OF_TURN -> true;
                        case END_OF_PAUSE -> !pause.isPaused(nowMillis) && !admission.parks(nowNanos);
                        case REPLIES_HAVE_LEFT -> mayGoOn(client);
                    };
                    if (isDue && !client.isClosing()) {
                        retry(client, request);
                    }
                }
                case Parking.ForAcks acks -> answerWait(client, acks, nowNanos);
                case Parking.ForDisk(var answer) -> {
                    if (answer.isKnown()) {
                        answer(client, answer::write);
                    }
                }
                case Parking.ForTransfer wait -> {
                    if (wait.transfer().isOver()) {
                        clients.remove(client);
                        run(client, client.retryBehind(wait));
                    }
                }
                case Parking.ForShutdown() -> answerShutdown(client);
                case Parking.ForKeys _ -> throw new IllegalStateException("it waits among the blocked clients");
            }
        }
    }

    /// Whether replies have left since [#serve] for which a request waits: nothing else would wake the loop.
    boolean wantTurn() {
        for (Client client : clients) {
            if (client.waitsForReplies() && mayGoOn(client)) {
                return true;
            }
        }
        return false;
    }

    private boolean mayGoOn(Client client) {
        return !client.isClosing() && !core.outputRoom().postpones(client, true);
    }

    private void retry(Client client, Request request) {
        letGo(client);
        run(client, request);
    }

    private void run(Client client, Request request) {
        service.run(client, request);
        if (!client.isParked()) {
            client.retryIsOver();
        }
        freed.add(client);
    }

    private void answerWait(Client client, Parking.ForAcks acks, long nowNanos) {
        if (!acks.count().isKnown() && nowNanos - acks.deadlineNanos() < 0) {
            return;
        }
        answer(client, acks.count()::write);
    }

    /// CLIENT UNBLOCK: ends a WAIT before its time.
    ///
    /// @return whether there was one
    boolean endWait(Client client, boolean isError) {
        if (!(client.parking() instanceof Parking.ForAcks acks)) {
            return false;
        }
        clients.remove(client);
        service.answerMeanwhile(client, reply -> {
            if (isError) {
                BlockedClients.failForced(core, client, reply);
            } else {
                acks.count().write(reply);
            }
        });
        return true;
    }

    private void answerShutdown(Client client) {
        if (!process.isShuttingDown()) {
            answer(client, reply -> reply.error("ERR Errors trying to SHUTDOWN. Check logs."));
        }
    }

    private void answer(Client client, Consumer<RespWriter> answer) {
        letGo(client);
        service.answer(client, answer);
        freed.add(client);
    }

    private void letGo(Client client) {
        clients.remove(client);
        client.unpark();
    }

    /// Answers some of them with their last reply, and closes their connections. Another client's burst may be under
    /// way, whose replies are gathered meanwhile: these do not go there. Of whom other replies
    /// are held hears nothing: nobody knows what becomes of those, and this one would come before them.
    void sendAway(Predicate<Client> who, String error) {
        for (Client client : List.copyOf(clients)) {
            if (who.test(client)) {
                sendAway(client, error);
            }
        }
    }

    private void sendAway(Client client, String error) {
        letGo(client);
        client.closeAfterReply();
        if (client.heldBytes() > 0) {
            core.replyGate().drop(client);
            return;
        }
        RespWriter lastWords = new RespWriter(128);
        lastWords.error(error);
        core.stats().netOutputBytes += lastWords.length();
        client.connection().send(lastWords.buffer(), 0, lastWords.length());
        client.connection().closeAfterFlush();
    }
}
