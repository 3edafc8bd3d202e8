package io.redisreplicaset.datanode.acl;

/// A key that a request names, and what the request does with it.
///
/// @param at its place among the words of the request
public record NamedKey(int at, KeyAccess access) {}
