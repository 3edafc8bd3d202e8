/// The way to what Linux can do and Java can't ask of it: [CFunction].
@NullMarked
package io.redisreplicaset.datanode.linux;

import org.jspecify.annotations.NullMarked;
