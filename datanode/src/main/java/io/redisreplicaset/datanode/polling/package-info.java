/// Busy polling, which saves a thread's sleep and wakeup when its next work is only microseconds away.
///
/// | file | duty |
/// |---|---|
/// | [BusyPoll] | polls for a bounded time |
/// | [PollBackoff] | polls less often if that finds nothing |
@NullMarked
package io.redisreplicaset.datanode.polling;

import org.jspecify.annotations.NullMarked;
