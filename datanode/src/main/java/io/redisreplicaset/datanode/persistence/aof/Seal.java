package io.redisreplicaset.datanode.persistence.aof;

/// Where in its history the data stand when all commands up to here have run. Seals are annotations, which Redis and
/// its tools pass over. A node that keeps no history writes none.
///
/// ```
///   #RRS-HISTORY:<replication id>                  where the id or the marker is not that of the seal before
///   #RRS-EPOCH:<marker>                            in pieces: Redis reads no annotation of more than 1023 bytes
///   #RRS-WRITE:<bytes> <zeros> <fsynced> <sum>     see WriteHeader
///   …the commands of one write to the disk…
///   #RRS-AT:<offset> <database> <vouches> <sum>    CRC-32C of all since the last seal, or from HISTORY on
/// ```
///
/// @param database that the next command of the history applies to
/// @param marker the text of the set's last marker; empty for none
/// @param vouches the file holds all that this node ever acked, and the node acks nothing more before it is in here
public record Seal(String replicationId, long offset, int database, String marker, boolean vouches) {
    static final String HISTORY = "#RRS-HISTORY:";
    static final String EPOCH = "#RRS-EPOCH:";
    static final String AT = "#RRS-AT:";
}
