package io.redisreplicaset.operator.torture;

/// One client operation and its outcome.
///
/// @param object the key, or the name of a [Counter] within a key; all [ElementContainer#KEYS] share one name
/// @param element the write's number, unique within a trial; 0 for a read
/// @param replyValue the reply value, whose meaning depends on the [Verb]
/// @param began the `System.nanoTime()` before the command was sent
/// @param ended the time at which the client read the reply or gave up
record Operation(
        Verb verb,
        String object,
        long element,
        long replyValue,
        Outcome outcome,
        long began,
        long ended,
        ConnectionInfo contact) {
    enum Verb {
        /// Adds a new element.
        ADD,
        /// Removes what an earlier ADD has added; the reply is the number of elements removed.
        REMOVE,
        /// Appends the element's number to a list that only grows; the reply is the length afterwards.
        APPEND,
        /// Puts the element's number at the end of a queue.
        PUSH,
        /// Takes the first element of a queue; the reply is that element.
        POP,
        /// Compare-and-set on a register; the operation records the expected value as its reply value.
        SWAP,
        /// Adds one to a counter; the reply is the value afterwards.
        COUNT,
        /// Reads the length of a list.
        READ_LENGTH,
        /// Reads a counter.
        READ_COUNT;

        boolean isRead() {
            return this == READ_LENGTH || this == READ_COUNT;
        }

        /// Whether this can fail on a healthy master too: another client won the race, or the queue was empty.
        boolean canFailOnHealthyMaster() {
            return this == SWAP || this == POP;
        }
    }

    enum Outcome {
        OK,
        /// Certainly not executed: never sent, or rejected with an error other than NOQUORUM.
        FAILED,
        /// No reply, or NOQUORUM. The operation may have taken effect, may do so later, or may never do so.
        UNKNOWN
    }

    boolean isAcknowledgedWrite() {
        return outcome == Outcome.OK && !verb.isRead();
    }

    boolean isOk(Verb wanted) {
        return verb == wanted && outcome == Outcome.OK;
    }
}
