package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Routes one client's push messages, and keeps them in order with its replies.
public final class PushOutput {
    private final Client client;

    /// The reply buffer of the request that this client is running; null between requests. Push messages go into
    /// the same buffer, so that they stay in order with the replies.
    private @Nullable RespWriter running;

    /// Where [#announce] writes while a reply is incomplete; null at other times.
    private @Nullable RespWriter deferred;

    private PushSink outlet = (to, message) -> to.connection().send(message);
    private PushSink announcementOutlet = outlet;
    private boolean hasAnnouncementAmongReplies;
    private Consumer<Client> overflowCloser = to -> to.connection().close();

    /// Delivers push messages, such as Pub/Sub messages, that arrive while the client is not running a command.
    @FunctionalInterface
    public interface PushSink {
        void deliver(Client client, RespWriter message);
    }

    PushOutput(Client client) {
        this.client = client;
    }

    /// Marks the client as running a request. Until [#stopped] is called, its push messages go into the reply
    /// buffer `writer`, in order with its replies.
    public void running(RespWriter writer) {
        running = writer;
    }

    public void stopped() {
        running = null;
    }

    public boolean isRunning() {
        return running != null;
    }

    /// Sets the handler that delivers this client's push messages. By default they go straight to the connection.
    ///
    /// @param closer disconnects the client if a push message does not fit its reply buffer
    public void deliversThrough(PushSink wanted, Consumer<Client> closer) {
        outlet = wanted;
        overflowCloser = closer;
    }

    public void announcesThrough(PushSink wanted) {
        announcementOutlet = wanted;
    }

    /// Queues a Pub/Sub message, keyspace notification or invalidation for this client. Such a message can reveal a
    /// write, so it may be delayed until enough replicas have acknowledged that write.
    public void announce(RespWriter message) {
        if (running == null) {
            announcementOutlet.deliver(client, message);
        } else {
            hasAnnouncementAmongReplies = true;
            append(deferred == null ? running : deferred, message);
        }
    }

    /// Makes [#announce] collect messages in the empty `buffer`, so that none lands inside the reply being written.
    public void deferAnnouncements(RespWriter buffer) {
        deferred = buffer;
    }

    /// Appends the deferred messages to the finished reply.
    public void endDeferral() {
        RespWriter buffer = deferred;
        deferred = null;
        if (buffer != null && buffer.length() > 0) {
            if (!client.isClosing()) {
                deliver(buffer);
            }
            buffer.clear();
        }
    }

    /// Whether [#announce] has added a message, such as a keyspace notification, to this client's reply buffer
    /// since the last call. If so, the buffer may have to wait until replicas acknowledge the write behind that
    /// message.
    public boolean takeAnnouncementAmongReplies() {
        boolean has = hasAnnouncementAmongReplies;
        hasAnnouncementAmongReplies = false;
        return has;
    }

    /// Queues a push message, such as a SUBSCRIBE confirmation, that need not wait for replica acknowledgements.
    public void deliver(RespWriter message) {
        RespWriter writer = running;
        if (writer == null) {
            outlet.deliver(client, message);
        } else {
            append(writer, message);
        }
    }

    private void append(RespWriter writer, RespWriter message) {
        try {
            message.writeTo(writer.asSink());
        } catch (RespOverflowException _) {
            // The push message does not fit this client's reply buffer, so disconnect the client. Throwing would abort
            // the command that sent the message, possibly halfway through a write.
            if (!client.isClosing()) {
                overflowCloser.accept(client);
            }
        }
    }
}
