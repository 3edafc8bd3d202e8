package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.transfer.BackupFiles;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.MissingKeyException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Checks the bases of one stream against their sizes and checksums.
final class BaseVerifier {
    /// More than a checksum and the name of a base need.
    private static final int MAX_CHECKSUM_FILE_BYTES = 256;

    private final StreamDirectory stream;
    private final VerifyReport report;
    private final List<Base> intact = new ArrayList<>();
    private final Map<String, Damage> suspects = new LinkedHashMap<>();

    /// The paths of the bases that have any file.
    private final Set<String> present = new HashSet<>();

    /// The content of the checksum file that was read last.
    private String checksum = "";

    BaseVerifier(StreamDirectory stream, VerifyReport report) {
        this.stream = stream;
        this.report = report;
    }

    /// Returns the bases that are intact or outside the scope.
    ///
    /// @param marked the full paths of the files that are known to be damaged
    List<Base> check(VerifyScope scope, Set<String> marked) throws IOException {
        try (FetchAhead files = new FetchAhead(stream)) {
            for (BaseDirectory.Files listed : list()) {
                Base base = listed.base();
                present.add(base.path());
                boolean isMarked = marked.contains(stream.path() + base.path());
                if (!scope.includes(base)) {
                    if (listed.isComplete() && !isMarked) {
                        intact.add(base);
                    }
                } else if (isMarked) {
                    suspect(base, stream.path() + base.path() + " is marked as damaged", false);
                } else if (listed.isComplete()) {
                    String checksumFile = base.path() + BackupFiles.CHECKSUM_SUFFIX;
                    files.add(checksumFile, MAX_CHECKSUM_FILE_BYTES, this::readChecksum);
                    files.add(base.path(), base.bytes(), file -> read(base, file));
                } else if (wasComplete(listed)) {
                    suspect(base, incompleteness(listed), false);
                }
            }
            files.finish();
        }
        return intact;
    }

    private List<BaseDirectory.Files> list() throws IOException {
        List<BaseDirectory.Files> all = new ArrayList<>();
        new BaseDirectory(stream).forEach(all::add);
        return all;
    }

    /// The RDB is written first, so any other file shows that it was whole.
    private static boolean wasComplete(BaseDirectory.Files listed) {
        return listed.sizes().keySet().stream().anyMatch(suffix -> suffix.matches("\\.sha256|\\.\\d+\\.size"));
    }

    private String incompleteness(BaseDirectory.Files listed) {
        String path = stream.path() + listed.base().path();
        if (!listed.sizes().containsKey("")) {
            return "the store has no " + path;
        }
        if (listed.sizes().getOrDefault(BackupFiles.CHECKSUM_SUFFIX, 0L) < BackupFiles.CHECKSUM_CHARS) {
            return path + BackupFiles.CHECKSUM_SUFFIX + " is missing or truncated";
        }
        return path + " is damaged: it has " + listed.base().bytes() + " bytes, which is not the size that was written";
    }

    private void readChecksum(FetchAhead.Source file) throws IOException {
        try (InputStream in = file.open()) {
            checksum = new String(in.readNBytes(BackupFiles.CHECKSUM_CHARS), StandardCharsets.US_ASCII);
        } catch (DamagedFileException _) {
            checksum = "";
        }
    }

    private void read(Base base, FetchAhead.Source file) throws IOException {
        report.checked(VerifyReport.Kind.BASE, base.millis(), base.bytes());
        if (!checksum.matches("[0-9a-f]{" + BackupFiles.CHECKSUM_CHARS + "}")) {
            suspect(base, stream.path() + base.path() + BackupFiles.CHECKSUM_SUFFIX + " has no checksum", true);
            return;
        }
        try {
            new CheckedFile(stream, base.path(), checksum).read(file, _ -> {});
            intact.add(base);
        } catch (MissingKeyException encrypted) {
            report.undecrypted(encrypted);
            intact.add(base);
        } catch (DamagedFileException damage) {
            suspect(base, String.valueOf(damage.getMessage()), true);
        }
    }

    /// Whether [#check] has seen no file of a base.
    boolean isGone(Base base) {
        return !present.contains(base.path());
    }

    /// Notes damage that counts only if retention keeps this base.
    void suspect(Base base, String problem, boolean isMarkable) throws IOException {
        Window time = new Window(base.millis(), base.millis());
        Damage damage = new Damage(problem, time, Optional.of(base.path()).filter(_ -> isMarkable));
        suspects.put(base.path(), damage);
        report.requireFewerThanMax(suspects.size(), problem);
    }

    /// Lists the bases again, and returns the damage that retention does not explain. Retention deletes the oldest
    /// bases, each beginning with its checksum file.
    List<Damage> confirm() throws IOException {
        if (suspects.isEmpty()) {
            return List.of();
        }
        List<BaseDirectory.Files> listed = list();
        long oldestMillis = listed.stream()
                .filter(BaseDirectory.Files::isComplete)
                .map(files -> files.base().millis())
                .min(Comparator.naturalOrder())
                .orElse(0L);
        List<Damage> confirmed = new ArrayList<>();
        for (BaseDirectory.Files files : listed) {
            boolean isExpiring = !files.sizes().containsKey(BackupFiles.CHECKSUM_SUFFIX)
                    && files.base().millis() < oldestMillis;
            if (!isExpiring) {
                Optional.ofNullable(suspects.get(files.base().path())).ifPresent(confirmed::add);
            }
        }
        report.expired(suspects.size() - confirmed.size());
        return List.copyOf(confirmed);
    }
}
