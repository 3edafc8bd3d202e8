/// Client sessions: their input and output, and their handoff in a switchover.
///
/// Start with [ClientSession].
@NullMarked
package io.redisreplicaset.datanode.transport.client;

import org.jspecify.annotations.NullMarked;
