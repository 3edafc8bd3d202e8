/// Bitmap commands: GETBIT, SETBIT, BITCOUNT, BITPOS, BITOP and BITFIELD.
///
/// Bit 0 is the most significant bit of the first byte. Strings are read and modified in place; those longer than a few
/// kilobytes are processed in chunks.
///
/// Start with [BitCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.bits;

import org.jspecify.annotations.NullMarked;
