/// Tests of reading the custom resource and building its status, with fixtures that other packages' tests also use.
@NullMarked
package io.redisreplicaset.operator.resource;

import org.jspecify.annotations.NullMarked;
