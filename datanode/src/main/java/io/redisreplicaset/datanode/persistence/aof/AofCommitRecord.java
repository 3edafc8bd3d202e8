package io.redisreplicaset.datanode.persistence.aof;

/// The replication position that is written to the AOF, with a checksum, after each batch of commands. It is stored in
/// annotation lines, which Redis and its tools ignore. A node without a replication stream writes none.
///
/// ```
///   #RRS-HISTORY:<replication id>                  only if the ID or marker differs from the previous record
///   #RRS-EPOCH:<marker>                            split into lines: Redis limits annotations to 1023 bytes
///   #RRS-WRITE:<bytes> <zeros> <fsynced> <sum>     see WriteHeader
///   …the commands of one disk write…
///   #RRS-AT:<offset> <database> <all acks> <sum>   CRC-32C since the previous record, or from HISTORY on
/// ```
///
/// @param database the database selected in the replication stream
/// @param marker the text that identifies the data's epoch; empty for none
/// @param holdsAllAcks whether the AOF has every write that this node acknowledged, and gets each future write before
///     it is acknowledged
public record AofCommitRecord(String replicationId, long offset, int database, String marker, boolean holdsAllAcks) {
    static final String HISTORY = "#RRS-HISTORY:";
    static final String EPOCH = "#RRS-EPOCH:";
    static final String AT = "#RRS-AT:";
}
