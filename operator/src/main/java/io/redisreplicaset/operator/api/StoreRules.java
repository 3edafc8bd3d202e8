package io.redisreplicaset.operator.api;

import io.redisreplicaset.operator.text.StoreRoot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates a [BackupStore], and the paths in it.
final class StoreRules {
    static final int WORD_CHARS = 63;

    /// A path segment. It cannot start with a dot, which prevents directory traversal.
    static final String WORD = "\\w[-\\w.]*";

    static final String WORD_REGEX = "^" + WORD + "$";
    private static final String CLEAN_PATH_REGEX = "^" + WORD + "(/" + WORD + ")*$";

    /// A valid S3 endpoint URL. Credentials are not allowed in it, because they would be visible in a pod's arguments.
    static final String ENDPOINT_REGEX = "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$";

    static final String PROXY_REGEX = "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$";

    /// The prefix of the S3 server-side encryption algorithms that accept a `kmsKeyId`.
    static final String KMS = "aws:kms";

    static final String ENCRYPTION_REGEX = "^(AES256|aws:kms|aws:kms:dsse)$";
    static final String KMS_KEY_REGEX = "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$";

    static final String ACCOUNT_REGEX = "^[a-z0-9]{3,24}$";
    static final String CONTAINER_REGEX = "^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$";

    /// An emulator's URL has a port and ends in the account.
    static final String BLOB_ENDPOINT_REGEX = "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5}(/[a-z0-9]+)?)?/?$";

    static final String KINDS = "exactly one of s3, azure, gcs and claimName";

    private final SpecRules rules;

    StoreRules(SpecRules rules) {
        this.rules = rules;
    }

    void store(String field, @Nullable BackupStore store) {
        long kinds = store == null ? 0 : store.kinds().count();
        if (store == null || kinds != 1) {
            rules.problem(field, KINDS, kinds + " of them");
            return;
        }
        switch (store.kind()) {
            case StoreKind.Claim claim -> name(field + ".claimName", claim.name());
            case S3Spec s3 -> {
                bucket(field + ".s3", s3);
                path(field + ".s3.prefix", s3.prefix(), BackupRules.PREFIX_CHARS, store);
                login(field + ".s3", s3);
                encryption(field + ".s3", s3);
            }
            case AzureSpec azure -> {
                azure(field + ".azure", azure);
                path(field + ".azure.prefix", azure.prefix(), BackupRules.PREFIX_CHARS, store);
            }
            case GcsSpec gcs -> {
                bucketName(field + ".gcs", gcs.bucket());
                path(field + ".gcs.prefix", gcs.prefix(), BackupRules.PREFIX_CHARS, store);
                name(field + ".gcs.serviceAccountName", Objects.toString(gcs.serviceAccountName(), ""));
            }
        }
    }

    /// Checks a path as it may be pasted. Without a store, which is a problem of its own, there is nothing to check.
    void path(String field, @Nullable String pasted, int maxChars, @Nullable BackupStore store) {
        if (pasted == null || store == null) {
            return;
        }
        switch (store.root().resolve(pasted)) {
            case StoreRoot.Resolution.Inside inside ->
                text(
                        field,
                        inside.path(),
                        maxChars,
                        CLEAN_PATH_REGEX,
                        "a path of letters, digits and -_. in which no name begins with . or -");
            case StoreRoot.Resolution.Refused refused -> rules.problem(field, refused.expected(), refused.actual());
        }
    }

    private void azure(String field, AzureSpec azure) {
        text(
                field + ".account",
                Objects.toString(azure.account(), ""),
                WORD_CHARS,
                ACCOUNT_REGEX,
                "3 to 24 lowercase letters and digits");
        text(
                field + ".container",
                Objects.toString(azure.container(), ""),
                WORD_CHARS,
                CONTAINER_REGEX,
                "3 to 63 lowercase letters, digits and hyphens");
        text(
                field + ".endpoint",
                azure.endpoint(),
                Bounds.OBJECT_NAME_CHARS,
                BLOB_ENDPOINT_REGEX,
                "http(s)://host, or http(s)://host:port/account");
        secretOrIdentity(field, azure.secretName(), azure.serviceAccountName());
    }

    private void secretOrIdentity(String field, @Nullable String secret, @Nullable String serviceAccount) {
        name(field + ".secretName", secret);
        name(field + ".serviceAccountName", serviceAccount);
        if (secret == null && serviceAccount == null) {
            rules.problem(field + ".secretName", "the name of a Secret, or serviceAccountName", "neither");
        }
    }

    private void bucketName(String field, @Nullable String bucket) {
        text(field + ".bucket", Objects.toString(bucket, ""), WORD_CHARS, WORD_REGEX, "the name of a bucket");
    }

    private void bucket(String field, S3Spec s3) {
        bucketName(field, s3.bucket());
        endpoint(field + ".endpoint", s3.endpoint());
        text(field + ".region", s3.region(), WORD_CHARS, WORD_REGEX, "the name of a region");
        text(field + ".proxy", s3.proxy(), Bounds.OBJECT_NAME_CHARS, PROXY_REGEX, "http://host:port");
    }

    private void login(String field, S3Spec s3) {
        secretOrIdentity(field, s3.secretName(), s3.serviceAccountName());
        endpoint(field + ".stsEndpoint", s3.stsEndpoint());
        if (s3.serviceAccountName() == null && s3.stsEndpoint() != null) {
            rules.problem(field + ".stsEndpoint", "nothing without serviceAccountName", "'" + s3.stsEndpoint() + "'");
        }
    }

    private void encryption(String field, S3Spec s3) {
        String algorithm = s3.serverSideEncryption();
        text(
                field + ".serverSideEncryption",
                algorithm,
                WORD_CHARS,
                ENCRYPTION_REGEX,
                "AES256, aws:kms or aws:kms:dsse");
        text(
                field + ".kmsKeyId",
                s3.kmsKeyId(),
                BackupRules.PATH_CHARS,
                KMS_KEY_REGEX,
                "the ID, ARN or alias of a KMS key");
        if (s3.kmsKeyId() != null && (algorithm == null || !algorithm.startsWith(KMS))) {
            rules.problem(
                    field + ".kmsKeyId",
                    "no value without serverSideEncryption aws:kms or aws:kms:dsse",
                    "'" + s3.kmsKeyId() + "'");
        }
    }

    private void endpoint(String field, @Nullable String value) {
        text(field, value, Bounds.OBJECT_NAME_CHARS, ENDPOINT_REGEX, "http(s)://host:port");
    }

    private void name(String field, @Nullable String value) {
        TextRule.OBJECT_NAME.check(rules, field, value);
    }

    private void text(String field, @Nullable String value, int maxChars, String regex, String expected) {
        new TextRule(maxChars, regex, expected).check(rules, field, value);
    }
}
