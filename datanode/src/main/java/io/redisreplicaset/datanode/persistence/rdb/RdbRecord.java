package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// Parses the tokens that follow an opcode or type byte, consuming each as soon as it is complete.
///
/// An instance is reused for all records of its kind: [#begin] resets it.
interface RdbRecord {
    /// Resets this parser for a new record, and returns the first token to read.
    Token begin();

    /// Consumes the token that was just read.
    ///
    /// @return the next token to read, or [Token#END] if the record is complete
    Token take(RdbInput in) throws RdbFormatException;
}
