/// Sentinel mode, and the Sentinel port of a replica set member.
///
/// | file | responsibility |
/// |---|---|
/// | [SentinelService] | `--sentinel`: runs the Sentinel state machine |
/// | `SentinelConf`, `ScriptProcesses` | the `sentinel.conf`; script processes |
/// | [SentinelPort] | Sentinel emulation on a replica set member |
@NullMarked
package io.redisreplicaset.datanode.server.sentinel;

import org.jspecify.annotations.NullMarked;
