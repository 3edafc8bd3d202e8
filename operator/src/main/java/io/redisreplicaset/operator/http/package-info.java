/// Shared code for adapting fabric8's HTTP client.
@NullMarked
package io.redisreplicaset.operator.http;

import org.jspecify.annotations.NullMarked;
