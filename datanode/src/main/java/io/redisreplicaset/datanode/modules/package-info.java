/// The parts of Redis's and Valkey's modules that this server lacks. [AbsentFeature] names their commands and types in
/// refusals. [LeftBehind] lists the state outside keys, such as search indexes, that an import or a restore could not
/// bring along. It is read from an RDB by [AuxDecoders], and kept up to date by [SearchCommand]. Pure.
@NullMarked
package io.redisreplicaset.datanode.modules;

import org.jspecify.annotations.NullMarked;
