package io.redisreplicaset.operator.failure;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Converts a socket, file or DNS exception to the operating system's message, such as `Connection refused`.
public final class PlainReason {
    /// Linux errno messages, for native transports that report only the number.
    private static final Map<Integer, String> NUMBERS = Map.ofEntries(
            Map.entry(2, "No such file or directory"),
            Map.entry(13, "Permission denied"),
            Map.entry(24, "Too many open files"),
            Map.entry(28, "No space left on device"),
            Map.entry(32, "Broken pipe"),
            Map.entry(98, "Address already in use"),
            Map.entry(99, "Cannot assign requested address"),
            Map.entry(101, "Network is unreachable"),
            Map.entry(104, "Connection reset by peer"),
            Map.entry(110, "Connection timed out"),
            Map.entry(111, "Connection refused"),
            Map.entry(112, "Host is down"),
            Map.entry(113, "No route to host"));

    /// Matches the errno in `finishConnect(..) failed with error(-111)`.
    private static final Pattern NUMBER = Pattern.compile("failed with error\\(-?(\\d{1,5})\\)");

    /// Matches the system call prefix in `bind(..) failed: Address already in use`.
    private static final Pattern CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed: ");

    /// Matches an exception class name, such as `java.net.ConnectException: `.
    private static final Pattern CLASS = Pattern.compile("\\b(?:[a-z]\\w*\\.)+[A-Z][\\w$]*(?:Exception|Error)(?:: |$)");

    /// Matches a trailing address such as `: cache-0/10.0.0.1:6379`. It is stripped because the caller names the peer.
    private static final Pattern ADDRESS = Pattern.compile(": [^ ]*/[0-9a-fA-F.:\\[\\]%]+$");

    /// Extracts the API server's message from a Kubernetes client exception, which adds the URL and a status dump.
    private static final Pattern API_MESSAGE = Pattern.compile(
            "Failure executing: \\w+ at: \\S+ Message: (.*?)\\. Received status: Status\\(", Pattern.DOTALL);

    private PlainReason() {}

    public static String of(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> "No reason was given";
            case NoSuchFileException _, FileNotFoundException _ -> "No such file or directory";
            case AccessDeniedException _ -> "Permission denied";
            case FileSystemException refused when refused.getReason() != null -> refused.getReason();
            case UnknownHostException _, UnresolvedAddressException _ -> "Unknown host";
            case SocketTimeoutException _ -> "Connection timed out";
            // The Kubernetes client's own timer, which fires if that of the JDK is late. These are the JDK's words.
            case TimeoutException late when late.getMessage() == null -> "request timed out";
            case NoRouteToHostException _ -> "No route to host";
            case ClosedChannelException _, EOFException _ -> "Connection closed";
            case SSLException untrusted -> "TLS: " + ofMessage(untrusted);
            case RuntimeException bug when bug.getMessage() == null && bug.getCause() == null -> ofBug(bug);
            default -> ofMessage(failure);
        };
    }

    /// Callers log no stack trace, so the class and the line are all that a bug report can have.
    private static String ofBug(RuntimeException bug) {
        return "Internal error: " + bug.getClass().getSimpleName()
                + Stream.of(bug.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("io.redisreplicaset."))
                        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                        .findFirst()
                        .orElse("");
    }

    private static String ofMessage(Throwable failure) {
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        if (message == null || (cause != null && message.equals(cause.toString()))) {
            return of(cause);
        }
        Matcher ofApiServer = API_MESSAGE.matcher(message);
        if (ofApiServer.find()) {
            return ofApiServer.group(1);
        }
        // The Kubernetes client's message names only the operation; the actual error is in the cause.
        if (cause != null && (message.endsWith(" failed.") || message.equals("An error has occurred."))) {
            return message.substring(0, message.length() - 1) + ": " + of(cause);
        }
        if (message.startsWith("connection timed out")) {
            return "Connection timed out";
        }
        Matcher number = NUMBER.matcher(message);
        if (number.find()) {
            return NUMBERS.getOrDefault(
                    Integer.parseInt(number.group(1)), "The system refused it with error " + number.group(1));
        }
        String bare = CLASS.matcher(message).replaceAll("");
        bare = ADDRESS.matcher(CALL.matcher(bare).replaceFirst("")).replaceFirst("");
        return bare.isBlank() ? of(cause) : bare;
    }
}
