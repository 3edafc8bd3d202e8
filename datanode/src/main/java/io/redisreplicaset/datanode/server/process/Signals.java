package io.redisreplicaset.datanode.server.process;

import java.lang.reflect.Proxy;
import java.util.function.Consumer;

/// Installs signal handlers in place of the JVM's default, which exits.
///
/// Uses reflection because sun.misc.Signal is in the module jdk.unsupported, and the compiler's warning about it cannot
/// be suppressed.
public final class Signals {
    private Signals() {}

    /// Installs the handlers for the shutdown signals.
    ///
    /// @param listener receives `SIGTERM` or `SIGINT`, on a separate thread
    public static void handle(Consumer<String> listener) {
        handle(listener, "TERM", "INT");
    }

    public static void onAbort(Runnable action) {
        handle(_ -> action.run(), "ABRT");
    }

    private static void handle(Consumer<String> listener, String... names) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object proxy = Proxy.newProxyInstance(
                    handler.getClassLoader(), new Class<?>[] {handler}, (self, method, arguments) -> {
                        listener.accept(arguments[0].toString());
                        return null;
                    });
            for (String name : names) {
                signal.getMethod("handle", signal, handler)
                        .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
            }
        } catch (ReflectiveOperationException notThisJvm) {
            throw new IllegalStateException("signals can't be handled on this JVM", notThisJvm);
        }
    }
}
