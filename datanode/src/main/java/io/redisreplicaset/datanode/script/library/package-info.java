/// The libraries available to scripts: the safe subset of Lua 5.1's, plus those that Redis adds. Omits `io`,
/// `debug`, `package` and `os`. The server API adds `os.clock`.
///
/// Start with [StandardLibraries].
@NullMarked
package io.redisreplicaset.datanode.script.library;

import org.jspecify.annotations.NullMarked;
