package io.redisreplicaset.testing;

import java.util.SplittableRandom;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/// The seeds of randomized tests. They depend only on `-Dtest.seed` and on the test's name and repetition, so a test
/// gets the same ones alone as in a full run. JUnit registers this extension for every test class.
public final class TestSeed implements TestInstancePreConstructCallback, TestExecutionExceptionHandler {
    private static final long RUN_SEED = Long.parseLong(System.getProperty("test.seed", "1"));

    private static SplittableRandom seeds = new SplittableRandom(RUN_SEED);
    private static volatile boolean isUsed;

    /// Returns a different seed at each call.
    public static synchronized long next() {
        isUsed = true;
        return seeds.nextLong();
    }

    private static synchronized void restart(String testId) {
        isUsed = false;
        seeds = new SplittableRandom(new SplittableRandom(RUN_SEED).nextLong() ^ testId.hashCode());
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    /// Runs before the test's field initializers, which may draw seeds. A nested test continues the sequence of its
    /// outer instance.
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext instance, ExtensionContext test) {
        if (instance.getOuterInstance().isEmpty()) {
            restart(test.getUniqueId());
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext test, Throwable failure) throws Throwable {
        if (isUsed) {
            failure.addSuppressed(new AssertionError("replay this test with -Dtest.seed=" + RUN_SEED));
        }
        throw failure;
    }
}
