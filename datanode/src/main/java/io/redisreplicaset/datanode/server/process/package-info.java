/// The operating system process: signals, log, clocks, memory and exit.
@NullMarked
package io.redisreplicaset.datanode.server.process;

import org.jspecify.annotations.NullMarked;
