package io.redisreplicaset.datanode.type.bloom;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandBuilder;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.KeyUse;

/// Defines the BF commands. Their versions are RedisBloom's, and like its commands they publish no keyspace events.
final class BloomCommands {
    private static final String FIRST_VERSION = "1.0.0";

    private BloomCommands() {}

    static void register(CommandTable table) {
        table.add(write("bf.reserve", -4, "Creates an empty Bloom filter.")
                .arguments("key error_rate:double capacity:integer [EXPANSION=expansion:integer] [NONSCALING]")
                .complexity("O(N) in the capacity")
                .categories(Category.BLOOM, Category.FAST)
                .key(KeyUse.ADDS)
                .runs(AddCommands::reserve));
        table.add(write("bf.add", 3, "Records one item in a Bloom filter, which is created if needed.")
                .arguments("key item")
                .complexity("O(K) in the number of hashes")
                .key(KeyUse.ADDS)
                .runs(AddCommands::add));
        table.add(write("bf.madd", -3, "Records items in a Bloom filter, which is created if needed.")
                .arguments("key item...")
                .complexity("O(K) per item, in the number of hashes")
                .key(KeyUse.ADDS)
                .runs(AddCommands::addMany));
        table.add(write("bf.insert", -4, "Records items in a Bloom filter, with options for creating it.")
                .arguments("key [CAPACITY=capacity:integer] [ERROR=error:double] [EXPANSION=expansion:integer]"
                        + " [NOCREATE] [NONSCALING] ITEMS item...")
                .complexity("O(K) per item, in the number of hashes")
                .key(KeyUse.ADDS)
                .runs(AddCommands::insert));
        table.add(write("bf.loadchunk", 4, "Restores a chunk that BF.SCANDUMP has returned.")
                .arguments("key iterator:integer data")
                .complexity("O(N) in the size of the chunk, or of the filter for its header")
                .key(KeyUse.UPDATES)
                .largeValue(3)
                .runs(ChunkCommands::loadChunk));
        registerReads(table);
    }

    private static void registerReads(CommandTable table) {
        table.add(read("bf.exists", 3, FIRST_VERSION, "Checks whether an item was probably added to a Bloom filter.")
                .arguments("key item")
                .complexity("O(K) in the number of hashes")
                .key(KeyUse.READS)
                .runs(QueryCommands::exists));
        table.add(read("bf.mexists", -3, FIRST_VERSION, "Checks which items were probably added to a Bloom filter.")
                .arguments("key item...")
                .complexity("O(K) per item, in the number of hashes")
                .key(KeyUse.READS)
                .runs(QueryCommands::existMany));
        table.add(read("bf.card", 2, "2.4.4", "Returns the number of items in a Bloom filter.")
                .arguments("key")
                .complexity("O(1)")
                .categories(Category.BLOOM, Category.FAST)
                .key(KeyUse.INSPECTS)
                .runs(QueryCommands::cardinality));
        table.add(read("bf.info", -2, FIRST_VERSION, "Returns the capacity, size and fill of a Bloom filter.")
                .arguments("key [single_value(CAPACITY|SIZE|FILTERS|ITEMS|EXPANSION)]")
                .complexity("O(1)")
                .categories(Category.BLOOM, Category.FAST)
                .key(KeyUse.INSPECTS)
                .runs(QueryCommands::info));
        table.add(read("bf.debug", -1, FIRST_VERSION, "Describes the sub-filters of a Bloom filter.")
                .arguments("key")
                .internal()
                .key(KeyUse.INSPECTS)
                .runs(QueryCommands::debug));
        table.add(read("bf.scandump", 3, FIRST_VERSION, "Returns the next chunk of a Bloom filter, for BF.LOADCHUNK.")
                .arguments("key iterator:integer")
                .complexity("O(N) in the size of the chunk")
                .key(KeyUse.READS)
                .runs(ChunkCommands::scanDump));
    }

    private static CommandBuilder write(String name, int arity, String summary) {
        return CommandBuilder.define(CommandGroup.MODULE, name, arity, FIRST_VERSION, summary)
                .flags(WRITE, DENYOOM)
                .categories(Category.BLOOM);
    }

    private static CommandBuilder read(String name, int arity, String since, String summary) {
        return CommandBuilder.define(CommandGroup.MODULE, name, arity, since, summary)
                .flags(READONLY, FAST)
                .categories(Category.BLOOM);
    }
}
