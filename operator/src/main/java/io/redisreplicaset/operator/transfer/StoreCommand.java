package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// A command that works on a backup store, and prints its result or error last.
public abstract class StoreCommand implements Callable<Integer> {
    private static final int FAILED = 1;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private StoreOptions store = new StoreOptions();

    @Option(names = "--report", paramLabel = "FILE", description = "Also writes the result line to this file.")
    private @Nullable Path report;

    protected abstract String run() throws IOException, InterruptedException;

    protected final Store openStore() throws IOException {
        return store.open();
    }

    /// The store's path for one that a user has given.
    protected final String storePath(String pasted) throws IOException {
        return store.path(pasted);
    }

    protected final List<String> storePaths(List<String> pasted) throws IOException {
        List<String> paths = new ArrayList<>();
        for (String path : pasted) {
            paths.add(storePath(path));
        }
        return paths;
    }

    protected final void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try {
            printResult(run());
            return 0;
        } catch (IOException failed) {
            printResult(PlainReason.of(failed));
            return FAILED;
        }
    }

    private void printResult(String line) throws IOException {
        print(line);
        if (report != null) {
            Files.writeString(report, line);
        }
    }
}
