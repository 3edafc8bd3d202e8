package io.redisreplicaset.datanode.acl;

/// Which categories each command belongs to, and what it does with its keys: facts of Redis 7.0.15, also of commands
/// that this node does not have, since rules name them, and of later releases for what is newer.
///
/// `write set [rw,w]: smove` says that SMOVE reads and writes its first key, and writes all others. What is not fast is
/// slow, and what is for administrators is dangerous.
///
/// Rules are read before there is a table of commands, so some of this is also said there, by flags, and in the manual.
/// `CommandManualTest` fails where they differ.
final class CommandFacts {
    static final String ROWS = """
            slow: acl acl|cat acl|genpass acl|help acl|whoami client cluster cluster|countkeysinslot
            slow: cluster|getkeysinslot cluster|help cluster|info cluster|keyslot cluster|links cluster|myid
            slow: cluster|nodes cluster|shards cluster|slots config config|help function latency latency|help memory
            slow: memory|doctor memory|help memory|malloc-stats memory|purge memory|stats module module|help object
            slow: pubsub pubsub|help script slowlog slowlog|help xgroup xinfo
            keyspace: object|help
            keyspace read: randomkey scan
            keyspace read [-]: object|encoding object|freq object|idletime object|refcount
            keyspace read [r]: dump
            keyspace read fast: dbsize
            keyspace read fast [-]: exists touch type
            keyspace read fast [r]: expiretime pexpiretime pttl ttl
            keyspace read dangerous: keys
            keyspace write [r,w]: copy
            keyspace write [rw,w]: rename
            keyspace write [w]: del
            keyspace write fast [rw]: move
            keyspace write fast [rw,w]: renamenx
            keyspace write fast [w]: expire expireat persist pexpire pexpireat unlink
            keyspace write fast dangerous: swapdb
            keyspace write dangerous: flushall flushdb
            keyspace write dangerous [rw]: migrate
            keyspace write dangerous [w]: restore restore-asking
            read [-]: memory|usage
            read set [r]: sdiff sinter sintercard smembers srandmember sscan sunion
            read set sortedset list dangerous [r]: sort_ro
            read set fast [-]: scard sismember
            read set fast [r]: smismember
            read sortedset [r]: zdiff zinter zintercard zrandmember zrange zrangebylex zrangebyscore zrevrange
            read sortedset [r]: zrevrangebylex zrevrangebyscore zscan zunion
            read sortedset fast [-]: zcard
            read sortedset fast [r]: zcount zlexcount zmscore zrank zrevrank zscore
            read list [r]: lindex lpos lrange
            read list fast [-]: llen
            read hash [r]: hgetall hkeys hrandfield hscan hvals
            read hash fast [-]: hexists hlen hstrlen
            read hash fast [r]: hexpiretime hget hmget hpexpiretime hpttl httl
            read string [r]: getrange lcs substr
            read string fast [-]: strlen
            read string fast [r]: get mget
            read bitmap [r]: bitcount bitpos
            read bitmap fast [r]: bitfield_ro getbit
            read hyperloglog [r]: pfcount
            read geo [r]: geodist geohash geopos georadius_ro georadiusbymember_ro geosearch
            read stream [r]: xinfo|consumers xinfo|groups xinfo|stream xpending xrange xrevrange
            read stream fast [-]: xlen
            read stream blocking [r]: xread
            read fast: lolwut
            write set [w,r]: sdiffstore sinterstore sunionstore
            write set sortedset list dangerous [r,w]: sort
            write set fast [rw]: spop
            write set fast [rw,w]: smove
            write set fast [w]: sadd srem
            write sortedset [rw]: zmpop
            write sortedset [w]: zremrangebylex zremrangebyrank zremrangebyscore
            write sortedset [w,r]: zdiffstore zinterstore zrangestore zunionstore
            write sortedset fast [rw]: zincrby zpopmax zpopmin
            write sortedset fast [w]: zadd zrem
            write sortedset fast blocking [rw]: bzpopmax bzpopmin
            write sortedset blocking [rw]: bzmpop
            write list [rw]: lmpop
            write list [rw,w]: lmove rpoplpush
            write list [w]: linsert lrem lset ltrim
            write list fast [rw]: lpop rpop
            write list fast [w]: lpush lpushx rpush rpushx
            write list blocking [rw]: blmpop blpop brpop
            write list blocking [rw,w]: blmove brpoplpush
            write hash fast [rw]: hgetdel hgetex hincrby hincrbyfloat
            write hash fast [w]: hdel hexpire hexpireat hmset hpersist hpexpire hpexpireat hset hsetex hsetnx
            write string [w]: mset msetnx psetex set setex setrange
            write string fast [rw]: decr decrby getdel getex getset incr incrby incrbyfloat
            write string fast [w]: append delifeq setnx
            write bitmap [rw]: bitfield setbit
            write bitmap [w,r]: bitop
            write hyperloglog [rw,r]: pfmerge
            write hyperloglog admin [r]: pfdebug
            write hyperloglog fast [w]: pfadd
            write geo [r,w]: georadius georadiusbymember
            write geo [w]: geoadd
            write geo [w,r]: geosearchstore
            write stream [w]: xgroup|create xgroup|createconsumer xgroup|delconsumer xgroup|destroy xgroup|setid xtrim
            write stream fast [w]: xack xadd xautoclaim xclaim xdel xsetid
            write stream blocking [r]: xreadgroup
            write scripting: function|delete function|flush function|load function|restore
            hyperloglog admin: pfselftest
            stream: xgroup|help xinfo|help
            pubsub: psubscribe pubsub|channels pubsub|numpat pubsub|numsub pubsub|shardchannels pubsub|shardnumsub
            pubsub: punsubscribe ssubscribe subscribe sunsubscribe unsubscribe
            pubsub fast: publish spublish
            admin: acl|deluser acl|dryrun acl|getuser acl|list acl|load acl|log acl|save acl|setuser acl|users
            admin: bgrewriteaof bgsave cluster|addslots cluster|addslotsrange cluster|bumpepoch
            admin: cluster|count-failure-reports cluster|delslots cluster|delslotsrange cluster|failover
            admin: cluster|flushslots cluster|forget cluster|meet cluster|replicas cluster|replicate cluster|reset
            admin: cluster|saveconfig cluster|set-config-epoch cluster|setslot cluster|slaves config|get
            admin: config|resetstat config|rewrite config|set debug failover latency|doctor latency|graph
            admin: latency|histogram latency|history latency|latest latency|reset module|list module|load module|loadex
            admin: module|unload monitor psync replconf replicaof replicaset save shutdown slaveof slowlog|get
            admin: slowlog|len slowlog|reset sync
            admin: sentinel sentinel|ckquorum sentinel|config sentinel|debug sentinel|failover sentinel|flushconfig
            admin: sentinel|get-master-addr-by-name sentinel|help sentinel|info-cache sentinel|is-master-down-by-addr
            admin: sentinel|master sentinel|masters sentinel|monitor sentinel|myid sentinel|pending-scripts
            admin: sentinel|remove sentinel|replicas sentinel|reset sentinel|sentinels sentinel|set
            admin: sentinel|simulate-failure sentinel|slaves
            admin fast: lastsave role
            admin connection: client|kill client|list client|no-evict client|pause client|unblock client|unpause
            fast: time
            fast connection: asking auth echo hello ping quit readonly readwrite reset select
            fast transaction: discard multi unwatch
            fast transaction [-]: watch
            dangerous: info
            connection: client|caching client|getname client|getredir client|help client|id client|info
            connection: client|no-touch client|reply
            connection: client|setinfo client|setname client|tracking client|trackinginfo command command|count
            connection: command|docs command|getkeys command|getkeysandflags command|help command|info command|list wait
            connection: waitaof
            transaction: exec
            scripting: function|dump function|help function|kill function|list function|stats script|debug script|exists
            scripting: script|flush script|help script|kill script|load
            scripting [r]: eval_ro evalsha_ro fcall_ro
            scripting [rw]: eval evalsha fcall
            """;

    private CommandFacts() {}
}
