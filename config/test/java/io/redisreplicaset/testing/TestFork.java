package io.redisreplicaset.testing;

/// Identifies this JVM among the parallel test forks. Each fork has its own ports and addresses.
public final class TestFork {
    /// `config/test/run` starts no more forks than this.
    public static final int MAX_FORKS = 4;

    private TestFork() {}

    /// Returns this fork's index, from 0 to `MAX_FORKS - 1`. Outside Maven it is derived from the process id.
    public static int index() {
        return Math.floorMod(
                Long.getLong("rrs.test.fork", ProcessHandle.current().pid()), MAX_FORKS);
    }
}
