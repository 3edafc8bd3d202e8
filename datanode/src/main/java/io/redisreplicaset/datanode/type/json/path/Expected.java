package io.redisreplicaset.datanode.type.json.path;

/// The tokens that a syntax error can name, with the words and in the order of Redis's reply.
enum Expected {
    END("EOI"),
    NAME("<string>"),
    QUOTED_NAMES("'<string>[,<string>,...]'"),
    STEP("pos_number"),
    INDEX("'<number>'"),
    NUMBER("decimal"),
    SLICE("['start:end:steps']"),
    QUERY("from_current, from_root"),
    OPERATOR("ge, gt, le, lt, eq, ne, re"),
    KEYWORD("boolean_true, boolean_false, null"),
    CONDITION("single_filter"),
    CONJUNCTION("and, or"),
    WILDCARD("'*'"),
    DESCENT("'..'"),
    SEGMENTS("root");

    private final String words;

    Expected(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}
