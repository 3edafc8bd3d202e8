package io.redisreplicaset.datanode.command.family.sortedsets;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.SortedSetValue;

/// Writes sorted set members to a reply, optionally with scores: as pairs in RESP3, as a flat array in RESP2.
final class MemberReply implements SortedSetValue.Visitor {
    private final RespWriter reply;
    private final boolean showsScores;
    private final boolean hasPairs;

    MemberReply(RespWriter reply, boolean showsScores) {
        this(reply, showsScores, showsScores && reply.protocol() == 3);
    }

    MemberReply(RespWriter reply, boolean showsScores, boolean hasPairs) {
        this.reply = reply;
        this.showsScores = showsScores;
        this.hasPairs = hasPairs;
    }

    void begin(long members) {
        reply.array((int) Math.min(Integer.MAX_VALUE, showsScores && !hasPairs ? members * 2 : members));
    }

    @Override
    public void member(byte[] member, double score) {
        if (hasPairs) {
            reply.array(2);
        }
        reply.bulk(member);
        if (showsScores) {
            reply.decimal(FloatText.text(score));
        }
    }
}
