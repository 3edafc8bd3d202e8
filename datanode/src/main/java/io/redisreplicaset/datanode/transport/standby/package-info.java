/// The thread that answers heartbeats and the operator while the main thread is busy.
///
/// | file | responsibility |
/// |---|---|
/// | `StandbyLoop`, `ControlConnection` | the loop that answers while the main thread is busy; a connection on it |
/// | [ConnectionSorter], `HeldInput` | moves a new connection to its loop; input that waits for a session |
@NullMarked
package io.redisreplicaset.datanode.transport.standby;

import org.jspecify.annotations.NullMarked;
