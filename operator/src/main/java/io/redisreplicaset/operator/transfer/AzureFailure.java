package io.redisreplicaset.operator.transfer;

import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpResponse;
import io.redisreplicaset.operator.failure.PlainReason;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import javax.net.ssl.SSLException;

/// Turns a failure of Azure's SDK into one line for a status.
final class AzureFailure {
    private static final HttpHeaderName ERROR_CODE = HttpHeaderName.fromString("x-ms-error-code");

    private AzureFailure() {}

    /// Also restores the thread's interrupt, which the SDK clears.
    static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        return switch (failure) {
            case AksIdentity.NoToken _ when cause != null -> "Microsoft Entra ID gave no token: " + reason(cause);
            case HttpResponseException refused when refused.getResponse() != null -> reason(refused.getResponse());
            case HttpTimeoutException _ -> "the server did not accept and answer a request in time";
            // The JDK's client gives these no message.
            case ConnectException _
            when failure.getMessage() == null -> isUnresolved(failure) ? "Unknown host" : "Connection refused";
            case SSLException _ -> PlainReason.of(failure);
            case InterruptedException _ -> {
                Thread.currentThread().interrupt();
                yield "interrupted";
            }
            default ->
                cause == null ? PlainReason.of(failure).lines().findFirst().orElse("") : reason(cause);
        };
    }

    private static boolean isUnresolved(Throwable failure) {
        return failure instanceof UnresolvedAddressException
                || (failure.getCause() != null && isUnresolved(failure.getCause()));
    }

    /// Leaves out the response's body, which may repeat the request's signature.
    static String reason(HttpResponse refusal) {
        return ("the server says " + refusal.getStatusCode() + " " + code(refusal)).strip();
    }

    /// Empty if the response has no error code.
    static String code(HttpResponse response) {
        return Objects.toString(response.getHeaderValue(ERROR_CODE), "");
    }
}
