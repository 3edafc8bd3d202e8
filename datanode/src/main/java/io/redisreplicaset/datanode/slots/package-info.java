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
/// Start with [SlotMaster].
@NullMarked
package io.redisreplicaset.datanode.slots;

import org.jspecify.annotations.NullMarked;
