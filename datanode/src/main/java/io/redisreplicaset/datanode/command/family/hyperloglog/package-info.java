/// HyperLogLog commands, which estimate distinct elements in at most 12 KB: PFADD, PFCOUNT and PFMERGE.
///
/// [HyperLogLog] implements the algorithm and the format, independently of the keyspace.
///
/// | file | responsibility |
/// |---|---|
/// | [HyperLogLogCommands] | the commands |
/// | `HyperLogLog` | the sparse and dense encodings and their operations |
/// | `ElementHash`, `Cardinality` | hashes an element to a register; the cardinality estimator |
/// | `SelfTest` | PFSELFTEST |
@NullMarked
package io.redisreplicaset.datanode.command.family.hyperloglog;

import org.jspecify.annotations.NullMarked;
