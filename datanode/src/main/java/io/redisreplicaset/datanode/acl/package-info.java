/// ACL users and their permissions: parses, checks and formats Redis 7.4 ACL rules. Uses neither the engine nor files.
///
/// Start with [Users].
///
/// ```
///   a user allows a request        if any of its selectors does
///   a selector allows a request    if it allows the command and each of its keys and channels
/// ```
@NullMarked
package io.redisreplicaset.datanode.acl;

import org.jspecify.annotations.NullMarked;
