/// The data node's half of the sharding protocol: a state machine without sockets, files or a clock.
///
/// ```
///   source                                        target
///   CONNECTING ──────────── BEGIN ──────────────► record: IMPORTING
///   COPYING    ◄─────────── ACCEPT ──────────────
///              ───── snapshot, then changes ────►
///   HOLDING    ──────────── END ────────────────► record: READY
///   record: GIVEN ◄──────── READY ─────────────── once committed
///   once committed ──────── GIVEN ──────────────► record: owns the slots
///   record: cleanup ◄────── OWNED ─────────────── once committed and saved
/// ```
///
/// `docs/development/shard-protocol.md` specifies the text forms, and `docs/development/sharding-proof.md` gives the
/// reasons for the rules.
///
/// | state machine | duty |
/// |---|---|
/// | [SlotMaster] | the entry point; a master's part in a round |
/// | `MigrationSource`, `MigrationTarget` | the two sides of a slot migration |
/// | `MasterState` | the state that those three share |
/// | `SizeSurvey` | measures slots and free memory for the operator |
/// | [SlotCommand], [SlotMessage] | input from the operator; from another shard's master |
/// | [ShardData], [ShardDisks] | what the state machine reads of the keyspace; of the voters' disks |
/// | [SlotEffect], [SlotReport] | what the caller must execute; the reply to the operator |
///
/// | value | meaning |
/// |---|---|
/// | [HashSlot], [SlotSet] | the hash slot of a key; a set of hash slots |
/// | [SlotOwners], [SlotVersion] | the owner of each slot; the order of claims to a slot |
/// | [SlotRecord], [SlotHoldings] | a shard's replicated state; the part of it that must be on disk |
/// | [Migration], [MigrationFailure] | one attempt to migrate slots; why it ended early |
/// | [SlotSizes] | the memory of migrating slots, and how many of them fit a target |
/// | `OutgrownCopy` | a lower bound for that memory, from a failed copy |
/// | [RoutingMap] | the addresses and slots of all shards |
/// | [Routes], [ElectedMaster] | that map with the self-elected masters; the announcement of one |
/// | [UnannouncedMaster] | when a replica announces its master |
/// | `SlotSyntax` | parsing that the text forms share |
@NullMarked
package io.redisreplicaset.datanode.slots;

import org.jspecify.annotations.NullMarked;
