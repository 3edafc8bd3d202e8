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
/// Start with [SentinelMachine].
@NullMarked
package io.redisreplicaset.datanode.sentinel;

import org.jspecify.annotations.NullMarked;
