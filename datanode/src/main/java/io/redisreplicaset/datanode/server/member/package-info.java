/// Connects a replica set member to its files and its peers.
///
/// Start with [Membership].
@NullMarked
package io.redisreplicaset.datanode.server.member;

import org.jspecify.annotations.NullMarked;
