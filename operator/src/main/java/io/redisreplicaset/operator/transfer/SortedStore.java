package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Puts a bucket's listings in order. Amazon's directory buckets and Storj, for example, list keys in any order.
///
/// A listing that begins in order is passed through and checked. Otherwise it is sorted in memory, one directory at a
/// time. Thread-safe.
public final class SortedStore implements Store {
    /// One page of a listing, which is in order by chance only if the bucket sorts.
    private static final int SAMPLE_FILES = 1_000;

    private final Store bucket;
    private volatile boolean isUnsorted;

    public SortedStore(Store bucket) {
        this.bucket = bucket;
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        if (!isUnsorted) {
            CheckedListing listing = new CheckedListing(prefix, visitor);
            bucket.list(prefix, listing);
            if (listing.finish()) {
                return;
            }
        }
        // One listing at a time bounds the memory.
        synchronized (this) {
            boolean _ = visitSorted(prefix, "", visitor);
        }
    }

    private final class CheckedListing implements Visitor {
        private final String prefix;
        private final Visitor visitor;
        private final List<Map.Entry<String, Long>> sample = new ArrayList<>();
        private String lastPath = "";
        private boolean isInOrder = true;
        private boolean isPassingThrough;

        CheckedListing(String prefix, Visitor visitor) {
            this.prefix = prefix;
            this.visitor = visitor;
        }

        @Override
        public boolean visit(String path, long bytes) throws IOException {
            if (path.compareTo(lastPath) < 0) {
                isInOrder = false;
                isUnsorted = true;
                if (isPassingThrough) {
                    throw new IOException("the store has listed " + prefix + " out of order; a retry sorts it");
                }
                return false;
            }
            lastPath = path;
            if (isPassingThrough) {
                return visitor.visit(path, bytes);
            }
            sample.add(Map.entry(path, bytes));
            return sample.size() < SAMPLE_FILES || passSample();
        }

        private boolean passSample() throws IOException {
            isPassingThrough = true;
            for (Map.Entry<String, Long> file : sample) {
                if (!visitor.visit(file.getKey(), file.getValue())) {
                    return false;
                }
            }
            sample.clear();
            return true;
        }

        /// Returns whether the visitor has got the listing.
        boolean finish() throws IOException {
            if (isInOrder && !isPassingThrough) {
                boolean _ = passSample();
            }
            return isInOrder;
        }
    }

    private boolean visitSorted(String prefix, String above, Visitor visitor) throws IOException {
        // The sizes of the files, and the subdirectories with their slash.
        Map<String, Long> entries = new TreeMap<>();
        bucket.list(prefix, (path, bytes) -> {
            entries.put(path.contains("/") ? path.substring(0, path.indexOf('/') + 1) : path, bytes);
            return true;
        });
        for (Map.Entry<String, Long> entry : entries.entrySet()) {
            String path = above + entry.getKey();
            boolean continues = entry.getKey().endsWith("/")
                    ? visitSorted(Store.directoryOf(prefix) + entry.getKey(), path, visitor)
                    : visitor.visit(path, entry.getValue());
            if (!continues) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<String> subdirectories(String directory) throws IOException {
        return bucket.subdirectories(directory).stream().sorted().toList();
    }

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        bucket.write(path, content, bytes);
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        return bucket.read(path);
    }

    @Override
    public void remove(String path) throws IOException {
        bucket.remove(path);
    }

    @Override
    public void abortUploads(String prefix, Predicate<String> isAbandoned) throws IOException {
        bucket.abortUploads(prefix, isAbandoned);
    }
}
