package io.redisreplicaset.datanode.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/// The result of `rrs-node --check`, run in this process.
public record CheckRun(int exitCode, List<String> lines, String error) {
    public static CheckRun of(String... arguments) {
        return withPassword("", arguments);
    }

    public static CheckRun withPassword(String password, String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = CheckCommand.run(
                List.of(arguments),
                Map.of(SourceUrl.PASSWORD_VARIABLE, password),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8));
        return new CheckRun(code, out.toString(UTF_8).lines().toList(), err.toString(UTF_8));
    }
}
