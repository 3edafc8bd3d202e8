/// Sentinel: monitors masters and their replicas, agrees with other Sentinels that a master is down, and promotes a
/// replica. A pure state machine that turns messages and time into effects. It speaks the protocol of redis-sentinel
/// 7.4, so both implementations can form one quorum.
///
/// ```
///   up --silent for down-after--> SDOWN --a quorum agrees--> ODOWN --start delay--> new epoch, votes
///    ^                                                                                 | a majority
///    '-- switch <-- reconfigure other replicas <-- promote <-- select a replica <------'
/// ```
/// Two rules keep Sentinels consistent. Each votes once per master and epoch, and persists the vote before sending it,
/// so an epoch has at most one leader. Of two configurations, the one with the higher epoch wins.
///
/// | state machine | duty |
/// |---|---|
/// | [SentinelMachine], [SentinelEffect], [SentinelDisk] | the entry point; its outputs; its persistence |
/// | `SentinelContext`, `SentinelTimer` | this Sentinel's id, epoch, clock and TILT state; intervals and timeouts |
/// | `MonitoredMaster`, `Server`, `Peer` | a monitored master name; its master or a replica; another Sentinel |
/// | `Instance` | the base class of servers and peers: address and SDOWN state |
/// | `Link`, `PingMonitor` | a connection that reconnects; PING monitoring on it |
/// | [ArrivingReplies] | parses the replies of all links in bounded memory |
/// | `Gossip`, `Hello` | discovery of Sentinels and of the newest configuration; the hello message |
/// | `LeaderElection`, `Vote` | ODOWN and leader election; a vote |
/// | `Failover`, `ReplicaChoice`, `ReplicaReconfiguration` | failover stages; replica selection; reconfiguration |
/// | `ServerReport` | a server's parsed INFO reply |
/// | [Address], `HostNames` | a host and port; the DNS cache |
/// | `ScriptQueue` | runs and retries notification and reconfiguration scripts |
///
/// | commands and configuration | duty |
/// |---|---|
/// | [Subcommand], `SentinelRequestHandler` | the SENTINEL subcommands; their handlers |
/// | `SentinelConfigCommands` | the subcommands that change options |
/// | `InstanceReplies`, `Fields`, `SentinelException` | replies that describe instances; a map reply; an error reply |
/// | `Option`, `Options`, [SentinelFile] | option definitions; their values; `sentinel.conf` |
/// | [SentinelAnswers] | the interface for requests on a Sentinel port |
/// | [SentinelEmulation] | Sentinel emulation on a replica set member |
@NullMarked
package io.redisreplicaset.datanode.sentinel;

import org.jspecify.annotations.NullMarked;
