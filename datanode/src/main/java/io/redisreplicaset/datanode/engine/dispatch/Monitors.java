package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// MONITOR: sends a line for each executed command to the monitoring clients.
public final class Monitors {
    /// Commands are truncated at about this size: every monitor gets a copy, and escaping can quadruple it.
    private static final int MAX_SHOWN_BYTES = 1 << 20;

    private static final HexFormat HEX = HexFormat.of();

    private final ClientRegistry clients;
    private int count;

    public Monitors(ClientRegistry clients) {
        this.clients = clients;
    }

    /// Recounts the monitors after a client entered or left MONITOR mode.
    public void recount() {
        count = (int) clients.all().stream().filter(Client::isMonitor).count();
    }

    /// Sends a command to all monitors, with passwords redacted.
    void show(Invocation in, Request request) {
        CommandSpec spec = in.spec();
        if (count == 0 || spec.has(CommandFlag.ADMIN)) {
            return;
        }
        Client client = in.client();
        StringBuilder line = new StringBuilder("+")
                .append(in.nowMillis() / 1000)
                .append('.')
                .append(String.format("%06d", in.nowMillis() % 1000 * 1000))
                .append(" [")
                .append(client.database())
                .append(' ')
                .append(client.connection().remoteAddress())
                .append(']');
        int left = MAX_SHOWN_BYTES;
        for (int i = 0; i < request.count(); i++) {
            if (left <= 0) {
                line.append(" \"... (").append(request.count() - i).append(" more arguments)\"");
                break;
            }
            line.append(" \"");
            if (in.isSecret(i)) {
                line.append(Invocation.REDACTED);
            } else {
                quote(request, i, left, line);
            }
            line.append('"');
            left -= request.length(i) + 1;
        }
        byte[] bytes = line.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
        for (Client listener : clients.all()) {
            if (listener.isMonitor()) {
                listener.pushes().deliver(RespWriter.of(bytes));
            }
        }
    }

    private static void quote(Request request, int index, int max, StringBuilder text) {
        ByteBuffer argument = request.view(index);
        int shown = Math.min(request.length(index), max);
        for (int at = 0; at < shown; at++) {
            int b = argument.get(at) & 0xFF;
            switch (b) {
                case '\\', '"' -> text.append('\\').append((char) b);
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case 7 -> text.append("\\a");
                case '\b' -> text.append("\\b");
                default -> {
                    if (b >= ' ' && b < 127) {
                        text.append((char) b);
                    } else {
                        text.append("\\x").append(HEX.toHighHexDigit(b)).append(HEX.toLowHexDigit(b));
                    }
                }
            }
        }
        if (shown < request.length(index)) {
            text.append("... (").append(request.length(index) - shown).append(" more bytes)");
        }
    }
}
