package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/// Sends one message to a Unix datagram socket, for which Java has no API: see unix(7). The constants are the same on
/// x86-64 and ARM.
public final class UnixDatagram {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MAX_NAME_BYTES = 107;

    private UnixDatagram() {}

    /// Sends `message` as one datagram, without blocking.
    ///
    /// @param socket a path, or `@` and a name in the abstract namespace
    public static void send(String socket, String message) throws IOException {
        byte[] name = socket.getBytes(StandardCharsets.UTF_8);
        if (name.length > MAX_NAME_BYTES || !(socket.startsWith("/") || socket.startsWith("@"))) {
            throw new IOException("expected an absolute path or @name of at most " + MAX_NAME_BYTES + " bytes");
        }
        if (name[0] == '@') {
            name[0] = 0;
        }
        int descriptor = require("socket", AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment to = arena.allocate(Short.BYTES + name.length, Short.BYTES);
            to.set(JAVA_SHORT, 0, AF_UNIX);
            MemorySegment.copy(name, 0, to, JAVA_BYTE, Short.BYTES, name.length);
            MemorySegment text = arena.allocateFrom(JAVA_BYTE, message.getBytes(StandardCharsets.UTF_8));
            int _ = require(
                    "sendto", descriptor, text.address(), text.byteSize(), MSG_DONTWAIT, to.address(), to.byteSize());
        } finally {
            new CFunction("close").call(descriptor);
        }
    }

    private static int require(String function, long... arguments) throws IOException {
        CFunction.Result result = new CFunction(function).call(arguments);
        if (result.asInt() < 0) {
            throw new IOException(function + " failed with errno " + result.errno());
        }
        return result.asInt();
    }
}
