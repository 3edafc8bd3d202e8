package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.engine.port.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Clients whose large argument waits in the socket, because it takes its memory as soon as it starts to arrive.
public final class PausedUploads {
    private final WriteThrottle throttle;
    private final ClientRegistry clients;

    /// The clients that are not being read, each with the length of the argument that it is sending.
    private final Map<Client, Integer> uploads = new LinkedHashMap<>();

    public PausedUploads(WriteThrottle throttle, ClientRegistry clients) {
        this.clients = clients;
        this.throttle = throttle;
    }

    /// Stops reading from the client if its large argument must wait for a snapshot or for defragmentation.
    ///
    /// @return whether the argument must wait
    public boolean pauses(Client client, int length) {
        boolean waits = client.isOrdinary() && throttle.holdsUpload(length);
        if (waits) {
            uploads.put(client, length);
            clients.beginsToWait(client);
            client.connection().readMore(false, StopReason.NO_MEMORY);
        }
        return waits;
    }

    /// Resumes the uploads that need not wait any longer.
    public void resume(Clock clock) {
        if (uploads.isEmpty()) {
            return;
        }
        for (Client client : List.copyOf(uploads.keySet())) {
            client.interacted(clock.unixMillis()); // it is neither idle nor stalled
            if (client.isClosing() || !throttle.holdsUpload(uploads.getOrDefault(client, 0))) {
                uploads.remove(client);
                client.connection().readMore(true, StopReason.NO_MEMORY);
            }
        }
    }
}
