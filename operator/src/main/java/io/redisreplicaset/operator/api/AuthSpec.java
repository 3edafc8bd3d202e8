package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `spec.auth`: the client password, its rotation, and ACL users.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AuthSpec(
        @JsonPropertyDescription("A Secret in the same namespace that holds the password. Default: the operator "
                + "creates <set>-auth. To rotate the password, change it in the Secret. Naming another"
                + " Secret rotates it too, and starts a rolling update.")
        @Nullable
        SecretRef secretRef,

        @JsonPropertyDescription("How long an application's old password stays valid after all data nodes accept "
                + "the new one. Default: 3600.")
        @Min(0)
        @Max(Bounds.MAX_ROTATION_GRACE_SECONDS)
        @Nullable
        Integer rotationGraceSeconds,

        @JsonPropertyDescription("ACL users besides `default`. A change is applied without a restart.")
        @Size(max = Bounds.USERS)
        List<User> users,

        @JsonPropertyDescription("The user `default`. A change is applied without a restart.") @Nullable
        DefaultUser defaultUser) {

    /// The defaults for a spec without `auth`.
    public static final AuthSpec UNSAID = new AuthSpec(null, null, List.of());

    private static final int USUAL_GRACE_SECONDS = 3_600;

    public AuthSpec {
        users = Absent.orEmpty(users);
    }

    /// Creates a spec in which the user `default` requires a password and has all permissions.
    public AuthSpec(@Nullable SecretRef secretRef, @Nullable Integer rotationGraceSeconds, List<User> users) {
        this(secretRef, rotationGraceSeconds, users, null);
    }

    public Duration rotationGrace() {
        return Duration.ofSeconds(rotationGraceSeconds == null ? USUAL_GRACE_SECONDS : rotationGraceSeconds);
    }

    /// `spec.auth.defaultUser`: the ACL rules of the user `default`, and whether it needs a password.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record DefaultUser(
            @JsonPropertyDescription("Rules for keys, channels and commands in ACL SETUSER syntax, for example"
                    + " `~* &* +@all -@admin`. No passwords. Default: `~* &* +@all`.")
            @Size(min = 1, max = Bounds.USER_RULES_CHARS)
            @Pattern(User.RULES_REGEX)
            @Nullable
            String rules,

            @JsonPropertyDescription("If true, every client that can reach the set is logged in as the user `default`,"
                    + " without a" + " password. All other users still need theirs. Default: false.")
            @Nullable
            Boolean passwordless) {}

    /// One entry of `spec.auth.users`.
    @ValidationRule(
            value = "!(self.name in ['default', 'replicaset'])",
            fieldPath = ".name",
            message = "is reserved for the operator")
    public record User(
            @JsonPropertyDescription("The name that the user logs in with.")
            @Required
            @Size(min = 1, max = Bounds.USER_NAME_CHARS)
            @Pattern(User.NAME_REGEX)
            String name,

            @JsonPropertyDescription("Rules for keys, channels and commands in ACL SETUSER syntax, for example "
                    + "`~cart:* +@read`." + " No passwords.")
            @Required
            @Size(min = 1, max = Bounds.USER_RULES_CHARS)
            @Pattern(User.RULES_REGEX)
            String rules,

            @JsonPropertyDescription("A Secret in the same namespace that holds the user's password.") @Required
            SecretRef secretRef) {
        static final String NAME_REGEX = "^[A-Za-z0-9][A-Za-z0-9_.@-]*$";
        private static final String RULE = "([-+~%&(][!-~]*|allkeys|allchannels|allcommands)";
        static final String RULES_REGEX = "^" + RULE + "( " + RULE + ")*$";
    }

    /// The Secret, and the key in it, that hold a password.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record SecretRef(
            @JsonPropertyDescription("Name of the Secret.") @Required @Size(min = 1, max = Bounds.OBJECT_NAME_CHARS)
            String name,

            @JsonPropertyDescription("Key of the Secret whose value is the password.")
            @Default(SecretRef.DEFAULT_KEY)
            @Size(min = 1, max = Bounds.SECRET_KEY_CHARS)
            String key) {

        static final String DEFAULT_KEY = "password";

        /// Applies the CRD's default key, for specs that did not pass through an API server.
        public SecretRef {
            key = key == null ? DEFAULT_KEY : key;
        }
    }
}
