package io.redisreplicaset.datanode.wire;

import java.util.List;

/// The write commands that came after Redis 6.2, as templates for [MixedWrites]. They read the keys that it has
/// written. Each round has its own result keys, so that no later write hides a lost one.
enum LaterWrites {
    SINCE_7_0("""
            LMPOP 2 none list% RIGHT COUNT 2
            BZMPOP 0 2 none zset% MAX COUNT 2
            SET fresh# value NX GET
            EXPIRE fresh# 100000 NX
            PEXPIRE fresh# 200000000 GT
            """),
    FIELD_TTLS("""
            HSET fields:ttl# a 1 b 2 c 3 d 4 e 5 f 6
            HEXPIRE fields:ttl# 100000 NX FIELDS 4 a b e f
            HPEXPIRE fields:ttl# 200000000 GT FIELDS 2 a none
            HPERSIST fields:ttl# FIELDS 1 b
            HEXPIREAT fields:ttl# 1 FIELDS 1 c
            HPEXPIREAT fields:ttl# 9000000000000 FIELDS 1 d
            HINCRBY fields:ttl# e 1
            HSET fields:ttl# f 7
            COPY fields:ttl# fields:copy#
            """),
    HSETEX_AND_HGETEX("""
            HSETEX fields:ex# FNX EX 100000 FIELDS 6 a 1 b 2 c 3 d 4 e 5 f 6
            HSETEX fields:ex# FXX KEEPTTL FIELDS 1 a 5
            HGETEX fields:ex# PERSIST FIELDS 1 b
            HGETEX fields:ex# PX 200000000 FIELDS 2 c none
            HGETEX fields:ex# EXAT 1 FIELDS 1 d
            HINCRBYFLOAT fields:ex# e 0.5
            HSETEX fields:ex# PXAT 1 FIELDS 1 f 7
            """),
    MSETEX_AND_HGETDEL("""
            MSETEX 2 first# 1 second# 2 NX EX 100000
            MSETEX 1 first# 3 XX KEEPTTL
            MSETEX 1 third# 4
            HSET taken# a 1 b 2
            HGETDEL taken# FIELDS 2 a none
            """),
    /// 2d06800538d394c2 is the DIGEST of the empty string.
    SINCE_REDIS_8_4("""
            MSET eq# old ne# old dne# old gone# old gone-ne# old gone-dne# old kept# old
            SET eq# new IFEQ old EX 100000
            SET ne# new IFNE other GET
            SET dne# new IFDNE 2d06800538d394c2
            EVAL redis.call('set',KEYS[1],'newer','IFDEQ',redis.call('digest',KEYS[1])) 1 dne#
            DELEX gone# IFEQ old
            DELEX gone-ne# IFNE other
            DELEX gone-dne# IFDNE 2d06800538d394c2
            DELEX kept# IFDEQ 2d06800538d394c2
            BITOP DIFF diff# eq# kept# text%
            BITOP DIFF1 diff1# eq# kept# text%
            BITOP ANDOR andor# eq# kept# text%
            BITOP ONE one# eq# kept# text%
            """),
    /// The IDs lie in the future, so that the generated ones are known and no idempotent ID expires.
    STREAMS_SINCE_REDIS_8_6("""
            XGROUP CREATE jobs# group 0 MKSTREAM
            EVAL for\ti=1,9\tdo\tredis.call('xadd',KEYS[1],i,'field',i)\tend 1 jobs#
            XREADGROUP GROUP group first COUNT 7 STREAMS jobs# >
            XREADGROUP GROUP group second COUNT 6 CLAIM 0 STREAMS jobs# >
            XDELEX jobs# DELREF IDS 1 3
            XDELEX jobs# ACKED IDS 2 4 9
            XACKDEL jobs# group ACKED IDS 2 5 8
            XACK jobs# group 1
            XTRIM jobs# MINID 3 ACKED
            XADD jobs# DELREF MINID 3 9000000000000 field value
            XCFGSET jobs# IDMP-DURATION 500 IDMP-MAXSIZE 2
            XIDMPRECORD jobs# recorder message 9000000000000
            XADD jobs# IDMP producer a * field value
            XADD jobs# IDMP producer b * field value
            XADD jobs# IDMPAUTO producer * field value
            """),
    STREAMS_SINCE_REDIS_8_8("""
            XGROUP CREATE jobs# group 0 MKSTREAM
            EVAL for\ti=1,6\tdo\tredis.call('xadd',KEYS[1],i,'field',i)\tend 1 jobs#
            XREADGROUP GROUP group first COUNT 5 STREAMS jobs# >
            XNACK jobs# group FATAL IDS 2 1 2
            XREADGROUP GROUP group second COUNT 1 CLAIM 3600000 STREAMS jobs# >
            XDEL jobs# 4
            XNACK jobs# group SILENT IDS 2 3 4
            XNACK jobs# group FAIL IDS 1 6 RETRYCOUNT 7 FORCE
            XADD jobs# 9000000000000 field value
            XADD jobs# IDMP producer a * field value
            XADD jobs# IDMP producer a * field repeated
            """),
    SINCE_REDIS_8_8("""
            ZUNIONSTORE union# 2 zset0 zset1 WEIGHTS 2 3 AGGREGATE COUNT
            ZINTERSTORE inter# 2 zset0 union# AGGREGATE COUNT
            INCREX counter# BYINT 5 EX 100000
            INCREX counter# BYFLOAT 0.5
            INCREX plain#
            """),
    SINCE_VALKEY_9_0("""
            MSET eq# old gone# old kept# old
            SET eq# new IFEQ old EX 100000
            DELIFEQ gone# old
            DELIFEQ kept# other
            GEOSEARCHSTORE inside# places BYPOLYGON 4 9 39 11.5 39 11.5 43 9 43
            """),
    SINCE_VALKEY_9_1("""
            HSETEX fields:nx# NX EX 100000 FIELDS 1 a 1
            HSETEX fields:nx# XX FIELDS 1 b 2
            """);

    /// The prefix of the hashes whose fields have TTLs.
    static final String EXPIRING_HASH = "fields:";

    /// All fields of those hashes, as the arguments of HPEXPIRETIME.
    static final String EXPIRING_FIELDS = "FIELDS 6 a b c d e f";

    /// The prefix of the streams, each of which has the group `group`.
    static final String STREAM = "jobs";

    private final String lines;

    LaterWrites(String lines) {
        this.lines = lines;
    }

    List<String> templates() {
        return lines.lines().toList();
    }
}
