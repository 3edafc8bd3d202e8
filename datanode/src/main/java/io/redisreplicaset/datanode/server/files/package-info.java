/// The configuration, password and ACL files.
///
/// | file | responsibility |
/// |---|---|
/// | [AclStartupLoader], `UserFileOnDisk` | loads ACL users at startup; the `aclfile` |
/// | [PasswordFile] | reads passwords from files |
/// | [TimedFileTask] | config and ACL file I/O with a timeout |
/// | [ConfigLoader], [ConfigOnDisk] | reads `redis.conf` and its includes at startup; rewrites it |
@NullMarked
package io.redisreplicaset.datanode.server.files;

import org.jspecify.annotations.NullMarked;
