/// Startup and shutdown: builds a running data node from the command line and a `redis.conf`, and stops it gracefully
/// on a signal. Also holds the log, and the admin port with its probes and metrics.
///
/// ```
///   parse -> listen -> load incrementally (clients get -LOADING) -> join -> serve … signal -> save -> exit
/// ```
///
/// | subpackage | responsibility |
/// |---|---|
/// | `process` | The operating system process: signals, log, clocks, memory and exit |
/// | `files` | The configuration, password and ACL files |
/// | `member` | Connects a replica set member to its files and its peers |
/// | `admin` | The admin port: probes and Prometheus metrics |
/// | `sentinel` | Sentinel mode, and the Sentinel port of a replica set member |
///
/// Start with [DataNodeMain]. [DataNode] is the process, and [NodeWiring] connects the components that it runs.
@NullMarked
package io.redisreplicaset.datanode.server;

import org.jspecify.annotations.NullMarked;
