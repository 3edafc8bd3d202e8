/// Text for terminals, which the local runtime and `kubectl rrs` both print: a [Table] has rows in columns.
@NullMarked
package io.redisreplicaset.operator.text;

import org.jspecify.annotations.NullMarked;
