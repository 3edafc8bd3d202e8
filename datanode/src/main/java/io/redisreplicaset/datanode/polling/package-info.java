/// Busy polling, which saves a thread's sleep and wakeup when its next work is only microseconds away.
///
/// Start with [BusyPoll].
@NullMarked
package io.redisreplicaset.datanode.polling;

import org.jspecify.annotations.NullMarked;
