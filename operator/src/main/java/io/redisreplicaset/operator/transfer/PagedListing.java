package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Follows the pages of one listing. Each page is billed, so a listing that makes no progress fails.
final class PagedListing {
    /// Far more than an archive of 64 shards and 30 days has at one file per shard and ten seconds.
    private static final int MAX_PAGES = 100_000;

    /// A versioned bucket returns empty pages while it skips delete markers. Those after the first few are paced.
    static final int MAX_EMPTY_PAGES = 200;

    private static final int MAX_UNPACED_EMPTY_PAGES = 10;

    /// How many recent tokens and first names are kept to detect a cycle.
    private static final int MAX_REMEMBERED = 64;

    /// @param path the whole path. That of a subdirectory ends with a slash
    record Entry(String path, long bytes) {}

    /// @param token continues a truncated listing
    record Page(
            List<Entry> entries,
            boolean isTruncated,
            @Nullable String token) {}

    interface Request {
        /// @param token null for the first page
        Page send(@Nullable String token) throws IOException;
    }

    private final String location;
    private final RequestLimits limits;
    private final Request request;
    private final SequencedSet<String> tokens = new LinkedHashSet<>();
    private final SequencedSet<String> firstPaths = new LinkedHashSet<>();

    PagedListing(String location, RequestLimits limits, Request request) {
        this.location = location;
        this.limits = limits;
        this.request = request;
    }

    /// Implements [Store#list].
    void visit(String prefix, Store.Visitor visitor) throws IOException {
        int directoryChars = Store.directoryOf(prefix).length();
        String token = null;
        int emptyPages = 0;
        for (int pages = 0; pages < MAX_PAGES; pages++) {
            Page page = request.send(token);
            if (!page.entries().isEmpty()
                    && isRepeated(firstPaths, page.entries().getFirst().path())) {
                throw failure("the same page twice");
            }
            for (Entry entry : page.entries()) {
                if (entry.path().startsWith(prefix)
                        && !visitor.visit(entry.path().substring(directoryChars), entry.bytes())) {
                    return;
                }
            }
            if (!page.isTruncated()) {
                return;
            }
            token = nextToken(page);
            emptyPages = page.entries().isEmpty() ? emptyPages + 1 : 0;
            if (emptyPages == MAX_EMPTY_PAGES) {
                throw failure(MAX_EMPTY_PAGES
                        + " empty pages in a row. If the bucket is versioned, let a lifecycle rule remove its"
                        + " delete markers");
            }
            if (emptyPages > MAX_UNPACED_EMPTY_PAGES) {
                limits.backOff(1);
            }
        }
        throw failure("more than " + MAX_PAGES + " pages");
    }

    /// Implements [Store#subdirectories], for requests with a slash as their delimiter.
    List<String> subdirectories(String directory) throws IOException {
        List<String> names = new ArrayList<>();
        visit(directory, (path, _) -> {
            if (path.endsWith("/")) {
                names.add(path.substring(0, path.length() - 1));
            }
            return true;
        });
        return names;
    }

    private String nextToken(Page page) throws IOException {
        String token = page.token();
        if (token == null || token.isEmpty()) {
            throw failure("a truncated page without a continuation token");
        }
        if (isRepeated(tokens, token)) {
            throw failure("the same continuation token twice");
        }
        return token;
    }

    private static boolean isRepeated(SequencedSet<String> recent, String value) {
        if (recent.size() == MAX_REMEMBERED) {
            recent.removeFirst();
        }
        return !recent.add(value);
    }

    private IOException failure(String what) {
        return new IOException(location + ": the listing does not end: the server has sent " + what);
    }
}
