/// The data types that Redis implements as modules. Each subpackage holds one type with its commands.
///
/// A type implements `DataType`, and is listed in `META-INF/services`. No other package imports it: snapshots, the AOF,
/// digests and slot migration reach it through `ExtendedType`. `DataTypeContractTest` takes every type through them.
@NullMarked
package io.redisreplicaset.datanode.type;

import org.jspecify.annotations.NullMarked;
