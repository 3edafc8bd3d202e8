package io.redisreplicaset.datanode.command.family.hyperloglog;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.DecimalText;

/// PFSELFTEST: adds the same elements to both encodings, and compares the estimates with each other and the true count.
final class SelfTest {
    /// The number of elements that the self-test adds. It is small because the test blocks the main thread, for
    /// tens of milliseconds at this size.
    private static final int ELEMENTS = 100_000;

    /// The tolerance: about six times the 0.8 % standard error of 16,384 registers.
    private static final double MAX_ERROR = 0.05;

    private SelfTest() {}

    static void run(Invocation in) {
        HyperLogLog dense = new HyperLogLog();
        dense.clear();
        dense.makeDense();
        HyperLogLog sparse = new HyperLogLog();
        sparse.clear();
        for (int i = 1; i <= ELEMENTS; i++) {
            byte[] element = DecimalText.bytes(i);
            boolean isNewToDense = dense.add(element, 0, element.length, 0);
            boolean isNewToSparse = sparse.add(element, 0, element.length, 3000);
            if (isNewToDense != isNewToSparse) {
                throw failed("the encodings do not agree about element " + i);
            }
            if (Integer.bitCount(i) == 1 || i == ELEMENTS) {
                long estimate = dense.recomputeEstimate();
                if (estimate != sparse.recomputeEstimate()) {
                    throw failed("the encodings do not agree about " + i + " elements");
                }
                if (Math.abs(estimate - i) > Math.ceil(i * MAX_ERROR)) {
                    throw failed(i + " elements were counted as " + estimate);
                }
            }
        }
        in.reply().ok();
    }

    private static ErrorReply failed(String what) {
        return new ErrorReply("TESTFAILED " + what);
    }
}
