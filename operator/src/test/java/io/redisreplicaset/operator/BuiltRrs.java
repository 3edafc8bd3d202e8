package io.redisreplicaset.operator;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Starts `rrs` through the build's launcher, whose AOT cache halves the CPU time of a start.
@NullMarked
public final class BuiltRrs {
    private BuiltRrs() {}

    /// Returns the command, to which the caller adds the arguments of `rrs`. Its process becomes the JVM.
    public static List<String> command(String... jvmOptions) {
        return List.of(
                "env",
                "JAVA25_HOME=" + System.getProperty("java.home"),
                "RRS_JAVA_OPTS=" + ShortLivedJvm.OPTIONS + " " + String.join(" ", jvmOptions),
                new CommittedFile("operator/target/dist/bin/rrs").path().toString());
    }
}
