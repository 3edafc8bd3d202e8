/// The streams through which a value of an `ExtendedType` leaves and enters memory, in bounded steps.
///
/// A [FieldSource] writes a value's RDB fields to a [FieldSink], which may be a file, a digest or the builder of
/// another value. A [CommandSource] rebuilds the value with commands. None of them knows the RDB's byte format.
@NullMarked
package io.redisreplicaset.datanode.value.extended;

import org.jspecify.annotations.NullMarked;
