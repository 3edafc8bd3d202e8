package io.redisreplicaset.operator;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Raises the default timeout of `await()` from 10 seconds, which a busy machine can exceed. JUnit registers this
/// extension for every test class.
public final class AwaitilityDefaults implements BeforeAllCallback {
    /// Most waits outside unit tests poll an API server, which takes CPU time from the processes that they wait for.
    private static final Duration PROCESS_POLL = Duration.ofMillis(250);

    private static final Duration UNIT_POLL = Duration.ofMillis(100);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        boolean isUnitTest =
                context.getRequiredTestClass().getNestHost().getName().endsWith("Test");
        Awaitility.setDefaultPollInterval(isUnitTest ? UNIT_POLL : PROCESS_POLL);
    }
}
