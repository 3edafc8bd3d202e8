package io.redisreplicaset.datanode.command.spec;

import io.redisreplicaset.datanode.acl.Category;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The command groups of COMMAND DOCS. Most also map to an ACL category.
public enum CommandGroup {
    GENERIC(Category.KEYSPACE),
    STRING(Category.STRING),
    LIST(Category.LIST),
    SET(Category.SET),
    SORTED_SET(Category.SORTEDSET),
    HASH(Category.HASH),
    BITMAP(Category.BITMAP),
    HYPERLOGLOG(Category.HYPERLOGLOG),
    GEO(Category.GEO),
    STREAM(Category.STREAM),
    CONNECTION(Category.CONNECTION),
    TRANSACTIONS(Category.TRANSACTION),
    SCRIPTING(Category.SCRIPTING),
    /// The Pub/Sub commands. They get the ACL category `@pubsub` from [CommandFlag#PUBSUB] rather than from this
    /// group, because PUBSUB HELP is in the group but must not have that category.
    PUBSUB(null),
    SERVER(null),
    CLUSTER(null),
    SENTINEL(null),
    /// The commands of a `DataType`, which declare their own category.
    MODULE(null);

    private final @Nullable Category category;

    CommandGroup(@Nullable Category category) {
        this.category = category;
    }

    /// The group's name in COMMAND DOCS.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Set<Category> categories() {
        return category == null ? Set.of() : Set.of(category);
    }
}
