package io.redisreplicaset.datanode.check;

import io.redisreplicaset.datanode.modules.ModuleState;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.persistence.rdb.RdbReader;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor;
import java.io.IOException;
import java.io.InputStream;

/// Reads an RDB with the server's own parser, and stores no keys.
final class SnapshotCheck implements RdbVisitor.SkippingKeys {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int DEFAULT_DATABASES = 16;

    private final Findings findings;
    private final LibraryCheck libraries;
    private long keys;

    private SnapshotCheck(Findings findings) {
        this.findings = findings;
        this.libraries = new LibraryCheck(findings);
    }

    /// Parses the whole RDB, and adds what is unsupported to `findings`.
    ///
    /// @return the number of keys of a supported type
    /// @throws RdbFormatException if the RDB cannot be read to its end
    static long run(InputStream in, Findings findings) throws IOException, RdbFormatException {
        SnapshotCheck check = new SnapshotCheck(findings);
        RdbReader reader = new RdbReader(check, true);
        byte[] chunk = new byte[CHUNK_BYTES];
        int count = in.read(chunk);
        while (count >= 0 && reader.readAll(chunk, 0, count) != RdbReader.Progress.OVER) {
            count = in.read(chunk);
        }
        reader.endOfBytes();
        return check.keys;
    }

    @Override
    public void unsupported(RdbFormatException refusal) {
        findings.add(Findings.Kind.REFUSED, refusal.got());
    }

    @Override
    public void leftBehind(ModuleState state) {
        findings.add(Findings.Kind.DROPPED, state.describe());
    }

    @Override
    public void library(byte[] source) {
        libraries.check(source);
    }

    @Override
    public void database(int index) {
        if (index >= DEFAULT_DATABASES) {
            findings.add(Findings.Kind.SETTING, "database " + index + " needs `databases " + (index + 1) + "` or more");
        }
    }

    @Override
    public void onKey() {
        keys++;
    }
}
