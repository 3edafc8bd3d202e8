package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import java.util.List;

/// Server-level operations for commands: INFO, client pause, shutdown and DEBUG.
public interface NodeControl {
    /// Builds the INFO reply.
    ///
    /// @param sections lower-case names; `default`, `all` and `everything` select groups
    String info(List<String> sections);

    MemoryUsage memory();

    /// MEMORY PURGE: returns garbage and idle buffers to the OS at once, and starts to defragment the data.
    void purgeMemory();

    /// Runs the queued commands of a client's transaction, writing one reply each into the invocation's reply.
    ///
    /// @return false if the transaction has had no effect, and will run again when there is memory for it
    boolean runTransaction(Invocation exec, Transaction transaction);

    /// CLIENT PAUSE: postpones requests until `endMillis`.
    ///
    /// @param onlyWrites whether read-only commands still run
    void pauseClients(long endMillis, boolean onlyWrites);

    void resumeClients();

    /// CLIENT UNBLOCK: unblocks a client that is in a blocking command.
    ///
    /// @param isError whether the client gets an error instead of the timeout reply
    /// @return whether the client was blocked
    boolean unblock(Client client, boolean isError);

    /// Whether a shutdown saves an RDB file.
    enum SaveOnExit {
        BY_SAVE_POINTS,
        ALWAYS,
        NEVER
    }

    /// Starts a shutdown. The calling client blocks until it is disconnected, or gets an error if the shutdown aborts.
    ///
    /// @param withoutWaiting do not wait for lagging replicas
    /// @param force exit even if saving fails
    /// @throws ErrorReply if the data could not be saved
    void shutdown(SaveOnExit save, boolean withoutWaiting, boolean force);

    /// Aborts a shutdown that is waiting for replicas.
    ///
    /// @return whether one was in progress
    boolean abortShutdown();

    /// The current Unix time. Unlike a command's cached time, it advances during a script or transaction.
    long unixMicros();

    /// Ends the process at once, as a crash would: DEBUG SEGFAULT.
    void crash();

    /// DEBUG SET-ACTIVE-EXPIRE: enables or disables active expiry.
    void activeExpiry(boolean enabled);

    /// DEBUG PAUSE-CRON: pauses or resumes periodic tasks.
    void pauseTicks(boolean enabled);

    /// DEBUG SET-SKIP-CHECKSUM-VALIDATION: accepts RDB files and RESTORE payloads with wrong checksums.
    void skipChecksums(boolean enabled);

    boolean skipsChecksums();

    /// DEBUG RELOAD: reloads the data set from the RDB file.
    ///
    /// @param save write the RDB file first
    /// @param flush drop the data first
    /// @param merge without `flush`, overwrite existing keys instead of failing
    void reload(boolean save, boolean flush, boolean merge);

    /// Writes a line into the server's log.
    void log(String line);

    /// Logs a line at the verbose level, for troubleshooting.
    void logVerbose(String line);
}
