package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Writes log lines in Redis's format to standard output or to `logfile`.
///
/// ```
///   1234:M 21 Nov 2026 12:00:00.000 * Ready to accept connections
///   pid:role        time            level
/// ```
public final class LogWriter implements NodeLog {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ROOT);

    private final OutputStream target;
    private final long pid = ProcessHandle.current().pid();
    private volatile Level threshold = Level.NOTICE;
    private volatile boolean isSilent;
    private volatile boolean hidesUserData;
    private volatile char role = 'M';

    private LogWriter(OutputStream target) {
        this.target = target;
    }

    /// Opens the log. A relative `logfile` is resolved against `dir`.
    ///
    /// @throws IOException `logfile` can't be opened for appending
    @SuppressWarnings("resource") // the log file stays open until the process exits
    public static LogWriter open(Settings settings, boolean isSentinel) throws IOException {
        String file = settings.get(Directives.LOG_FILE);
        File path = Path.of(settings.get(Directives.DIR)).resolve(file).toFile();
        LogWriter log = new LogWriter(file.isEmpty() ? System.out : new FileOutputStream(path, true));
        log.role = isSentinel ? 'X' : 'M';
        log.level(settings.get(Directives.LOG_LEVEL));
        log.hideUserData(settings.isOn(Directives.HIDE_USER_DATA));
        return log;
    }

    /// Sets the lowest level that is logged.
    ///
    /// @param word the value of `loglevel`
    public void level(String word) {
        isSilent = word.equals("nothing");
        if (!isSilent) {
            threshold = Level.valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    public void hideUserData(boolean enabled) {
        hidesUserData = enabled;
    }

    /// `M` for a master, `S` for a replica; a Sentinel keeps its `X`.
    public void role(boolean isReplica) {
        if (role != 'X') {
            role = isReplica ? 'S' : 'M';
        }
    }

    @Override
    public void log(Level level, String line) {
        if (isSilent || level.compareTo(threshold) < 0) {
            return;
        }
        char mark = switch (level) {
            case DEBUG -> '.';
            case VERBOSE -> '-';
            case NOTICE -> '*';
            case WARNING -> '#';
        };
        String shown = hidesUserData ? LogRedaction.apply(line) : line;
        raw(pid + ":" + role + " " + now() + " " + mark + " " + shown.replace('\n', ' '));
    }

    public static String now() {
        return TIME.format(LocalDateTime.now(ZoneId.systemDefault()));
    }

    /// Writes a line without the pid, role, time and level prefix.
    public void raw(String line) {
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        synchronized (target) {
            try {
                target.write(bytes);
                target.flush();
            } catch (IOException unreportable) {
                // A log write failure must not stop the server. The next line is attempted anyway, since a full disk
                // may have space again.
            }
        }
    }
}
