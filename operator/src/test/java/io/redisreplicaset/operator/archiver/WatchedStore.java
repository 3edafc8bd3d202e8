package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/// A store that runs a hook before each request for a file, on the thread that sends it.
///
/// @param hook may block, fail the request, or change the files
record WatchedStore(Store files, Hook hook) implements Store {
    enum Request {
        READ,
        WRITE,
        REMOVE
    }

    interface Hook {
        void before(Request request, String path) throws IOException;
    }

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        hook.before(Request.WRITE, path);
        files.write(path, content, bytes);
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        hook.before(Request.READ, path);
        return files.read(path);
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        files.list(prefix, visitor);
    }

    @Override
    public List<String> subdirectories(String directory) throws IOException {
        return files.subdirectories(directory);
    }

    @Override
    public void remove(String path) throws IOException {
        hook.before(Request.REMOVE, path);
        files.remove(path);
    }
}
