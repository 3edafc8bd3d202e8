package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.failure.PlainReason;
import java.util.Optional;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.services.sts.model.StsException;

/// Turns an exception of the SDK into one line for a status.
final class AwsFailure {
    private AwsFailure() {}

    static String reason(RuntimeException failure) {
        Throwable innermost = failure;
        for (Throwable each = failure; each != null; each = each.getCause()) {
            switch (each) {
                case StsException refused -> {
                    return "STS says " + response(refused);
                }
                case AwsServiceException refused -> {
                    return "the server says " + response(refused);
                }
                case ApiCallAttemptTimeoutException _ -> {
                    return "the server did not accept and answer a request in time";
                }
                case SSLException _ -> {
                    return PlainReason.of(each);
                }
                default -> innermost = each;
            }
        }
        return PlainReason.of(innermost);
    }

    /// Formats an AWS error as its HTTP status, code and message. The rest of the response is left out, because it
    /// may echo the request's session token.
    private static String response(AwsServiceException refused) {
        Optional<AwsErrorDetails> details = Optional.ofNullable(refused.awsErrorDetails());
        return (refused.statusCode() + " "
                        + details.map(AwsErrorDetails::errorCode).orElse("") + " "
                        + details.map(AwsErrorDetails::errorMessage).orElse(""))
                .strip();
    }
}
