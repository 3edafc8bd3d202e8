package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;

/// Does long work over the data of an instant, so that their owner need not: one walk at a time, on a thread that
/// may wait for the disk.
public interface WalkWorker {
    /// Work in steps.
    interface Walk {
        /// @return whether there is another one
        boolean step();
    }

    /// Does the walk after those before it.
    ///
    /// @return false where too many wait already: try again
    boolean begin(Walk walk);

    /// Within a walk: lets those run who wait for its processor, as long as that leaves it a share.
    void giveWay();

    /// Comes back when a thread has let go of a walk, or after so much time.
    ///
    /// @throws IOException whoever waits was interrupted
    void await(long nanos) throws IOException;

    /// Lets time pass, within a walk.
    void pause(long nanos);
}
