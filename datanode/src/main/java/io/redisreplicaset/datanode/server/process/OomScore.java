package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.OomScores;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.linux.PlainReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Implements `oom-score-adj`: sets the Linux OOM killer score according to the node's role. Turning it off restores
/// the original score.
public final class OomScore implements EventLoopTask {
    private static final int MAX = 1000;

    private final Settings settings;
    private final NodeLog log;
    private final BooleanSupplier isReplica;
    private final Path file;

    /// The process's original score; null while the node does not manage the score.
    private @Nullable Integer originalScore;

    private int written;

    /// @param file `/proc/self/oom_score_adj`
    public OomScore(Settings settings, NodeLog log, BooleanSupplier isReplica, Path file) {
        this.settings = settings;
        this.log = log;
        this.isReplica = isReplica;
        this.file = file;
    }

    /// Applies the current `oom-score-adj` settings.
    ///
    /// @throws ConfigException the OS rejects the change
    public void applySettings() throws ConfigException {
        try {
            apply();
        } catch (IOException | NumberFormatException refused) {
            log.warning("Unable to write " + file + ": " + PlainReason.of(refused));
            throw new ConfigException("Failed to set current oom_score_adj. Check server logs.");
        }
    }

    private void apply() throws IOException {
        String mode = settings.get(Directives.OOM_SCORE_ADJ);
        Integer own = originalScore;
        if (mode.equals("no")) {
            if (own != null) {
                write(own);
                originalScore = null;
            }
            return;
        }
        if (own == null) {
            own = Integer.parseInt(Files.readString(file).trim());
            originalScore = own;
            written = own;
        }
        OomScores scores = settings.get(Directives.OOM_SCORE_ADJ_VALUES);
        int score = isReplica.getAsBoolean() ? scores.replica() : scores.master();
        write(Math.clamp(mode.equals("absolute") ? score : (long) own + score, -MAX, MAX));
    }

    private void write(int score) throws IOException {
        if (score != written) {
            Files.writeString(file, score + "\n");
            written = score;
        }
    }

    /// Reapplies the score, because the node's role may have changed.
    @Override
    public void tick(long nowNanos) {
        if (originalScore != null) {
            try {
                apply();
            } catch (IOException | NumberFormatException refused) {
                log.warning("Unable to write " + file + ": " + PlainReason.of(refused));
                originalScore = null;
            }
        }
    }
}
