package io.redisreplicaset.datanode.acl;

/// An invalid ACL rule. The message matches Redis's error text.
public final class RuleException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final String UNKNOWN_NAME = "Unknown command or category name in ACL";

    private final String reason;
    private final String rule;
    private final boolean isAboutUnknownName;

    RuleException(String message) {
        this(message, message, "", false);
    }

    private RuleException(String message, String reason, String rule, boolean isAboutUnknownName) {
        super(message, null, false, false);
        this.reason = reason;
        this.rule = rule;
        this.isAboutUnknownName = isAboutUnknownName;
    }

    static RuleException syntax() {
        return new RuleException("Syntax error");
    }

    static RuleException databaseLimit() {
        return new RuleException("'db=' and 'resetdbs' are not supported: a user cannot be limited to some databases");
    }

    static RuleException unknownName() {
        return new RuleException(UNKNOWN_NAME, UNKNOWN_NAME, "", true);
    }

    /// Returns a copy of this exception whose message names the offending rule.
    RuleException in(String rule) {
        String message = "Error in ACL SETUSER modifier '" + RuleText.forDisplay(rule) + "': " + reason;
        return new RuleException(message, isAboutUnknownName ? message : reason, rule, isAboutUnknownName);
    }

    /// Whether the invalid ACL rule names an unknown command or category. Such a rule is not a password, so it is
    /// safe to show in an error message.
    boolean isAboutUnknownName() {
        return isAboutUnknownName;
    }

    /// The offending rule, which may be a password; empty if the error is not about one rule.
    public String rule() {
        return rule;
    }

    public String text() {
        return String.valueOf(getMessage());
    }

    /// The error message in a form that is safe to log: it omits the offending rule if that could be a password.
    public String reason() {
        return reason;
    }
}
