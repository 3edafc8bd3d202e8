package io.redisreplicaset.datanode.linux;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Describes a socket, file or DNS failure with the operating system's text, such as `Connection refused`.
public final class PlainReason {
    /// Linux errno texts, for native transports that report only the number.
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

    /// Matches an exception class prefix such as `java.net.ConnectException: `.
    private static final Pattern CLASS = Pattern.compile("\\b(?:[a-z]\\w*\\.)+[A-Z][\\w$]*(?:Exception|Error)(?:: |$)");

    /// Matches a suffix such as `: cache-0/10.0.0.1:6379`, which is stripped because callers name the peer themselves.
    private static final Pattern ADDRESS = Pattern.compile(": [^ ]*/[0-9a-fA-F.:\\[\\]%]+$");

    private PlainReason() {}

    public static String of(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> "No reason was given";
            case NoSuchFileException _, FileNotFoundException _ -> "No such file or directory";
            case AccessDeniedException _ -> "Permission denied";
            case FileSystemException refused when refused.getReason() != null -> refused.getReason();
            case UnknownHostException _ -> "Unknown host";
            case SocketTimeoutException _ -> "Connection timed out";
            case NoRouteToHostException _ -> "No route to host";
            case ClosedChannelException _, EOFException _ -> "Connection closed";
            case SSLException untrusted -> "TLS: " + ofMessage(untrusted);
            default -> ofMessage(failure);
        };
    }

    private static String ofMessage(Throwable failure) {
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        if (message == null || (cause != null && message.equals(cause.toString()))) {
            return of(cause);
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
