/// Sentinel: watches masters and their replicas, agrees with other Sentinels that a master is down, and promotes a
/// replica. Pure: messages and time go in, and what is to be done comes out as values. The protocol is the one of
/// redis-sentinel 7.0, so that both kinds can form one quorum.
///
/// ```
///   up --silent for down-after--> SDOWN --a quorum says so--> ODOWN --own turn--> new epoch, votes
///    ^                                                                                 | a majority
///    '-- switch <-- repoint the other replicas <-- promote <-- select a replica <------'
/// ```
/// Two rules keep Sentinels together. Each one votes once for a master and an epoch, and has the vote on disk before
/// anybody hears of it: so an epoch has at most one leader. And of two configurations the one with the higher epoch
/// wins.
///
/// | the machine | duty |
/// |---|---|
/// | [SentinelMachine], [SentinelEffect], [SentinelDisk] | the entrance; what comes out; where votes are kept |
/// | `Self`, `Period` | this Sentinel: id, epoch, time, TILT; how long things take |
/// | `Group`, `Server`, `Peer` | one master's name; a master or replica in it; another Sentinel that watches it |
/// | `Instance` | what servers and peers have in common: an address, and being down |
/// | `Link`, `Pulse` | a connection that is opened again; the pings on it |
/// | [ArrivingReplies] | from the bytes of all links to replies, in bounded memory |
/// | `Gossip`, `Hello` | how Sentinels find one another and the newest configuration; their message |
/// | `Agreement`, `Vote` | ODOWN and the election; a vote |
/// | `Failover`, `ReplicaChoice`, `Repointing` | the stages of a leader; whom it promotes; the other replicas |
/// | `ServerReport` | what INFO of a server says |
/// | [Address], `HostNames` | where something listens; what names stand for |
/// | `ScriptQueue` | the user's scripts, with their retries |
///
/// | what people and clients see | duty |
/// |---|---|
/// | [Subcommand], `Requests`, `Tuning` | the subcommands of SENTINEL; their answers; those that change options |
/// | `Descriptions`, `Fields`, `Refusal` | instances as clients see them; a reply of names and values; an error |
/// | `Option`, `Options`, [SentinelFile] | what can be set; the values; `sentinel.conf` |
/// | [SentinelAnswers] | what a Sentinel's port is asked |
/// | [SetFace] | a member of a set that answers as if it were a Sentinel |
@NullMarked
package io.redisreplicaset.datanode.sentinel;

import org.jspecify.annotations.NullMarked;
