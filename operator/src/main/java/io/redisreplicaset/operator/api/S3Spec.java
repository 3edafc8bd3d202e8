package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redisreplicaset.operator.text.StoreRoot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An S3 bucket with its endpoint and credentials.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "has(self.secretName) || has(self.serviceAccountName)",
        fieldPath = ".secretName",
        message = "is required unless serviceAccountName is set")
@ValidationRule(
        value = "!has(self.stsEndpoint) || has(self.serviceAccountName)",
        fieldPath = ".stsEndpoint",
        message = "needs serviceAccountName")
@ValidationRule(
        value = "!has(self.kmsKeyId) || (has(self.serverSideEncryption) && self.serverSideEncryption.startsWith('"
                + StoreRules.KMS + "'))",
        fieldPath = ".kmsKeyId",
        message = "needs serverSideEncryption aws:kms or aws:kms:dsse")
public record S3Spec(
        @JsonPropertyDescription("Name of the bucket. It must exist.")
        @Required
        @Size(max = StoreRules.WORD_CHARS)
        @Pattern(StoreRules.WORD_REGEX)
        String bucket,

        @JsonPropertyDescription("Key prefix of new backups, for example clusters/prod.")
        @Size(max = BackupRules.PREFIX_CHARS)
        @Pattern(BackupRules.PATH_REGEX)
        @Nullable
        String prefix,

        @JsonPropertyDescription("Scheme, host and port of the server. Default: Amazon's for the region.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(StoreRules.ENDPOINT_REGEX)
        @Nullable
        String endpoint,

        @JsonPropertyDescription("The region that requests are signed for. Default: us-east-1.")
        @Size(max = StoreRules.WORD_CHARS)
        @Pattern(StoreRules.WORD_REGEX)
        @Nullable
        String region,

        @JsonPropertyDescription(
                "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may"
                        + " have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one. With"
                        + " serviceAccountName it is optional, and its access keys are ignored.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String secretName,

        @JsonPropertyDescription("A ServiceAccount of the same namespace whose IAM role, from IRSA or EKS Pod Identity,"
                + " is used instead of access keys. Backup Jobs and the first pod of a restored set run as it.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String serviceAccountName,

        @JsonPropertyDescription("Scheme, host and port of the token service for IRSA. Default: Amazon's regional STS.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(StoreRules.ENDPOINT_REGEX)
        @Nullable
        String stsEndpoint,

        @JsonPropertyDescription("Puts the bucket into the host name instead of the path. Default: false.") @Nullable
        Boolean virtualHosted,

        @JsonPropertyDescription("An HTTP proxy for S3 and STS, as http://host:port. Its login is PROXY_USERNAME and"
                + " PROXY_PASSWORD in the Secret.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(StoreRules.PROXY_REGEX)
        @Nullable
        String proxy,

        @JsonPropertyDescription("Server-side encryption of new backups: AES256, aws:kms or aws:kms:dsse. Default: the"
                + " bucket's setting.")
        @Size(max = StoreRules.WORD_CHARS)
        @Pattern(StoreRules.ENCRYPTION_REGEX)
        @Nullable
        String serverSideEncryption,

        @JsonPropertyDescription("ID, ARN or alias of the KMS key. Default: the AWS managed key of S3.")
        @Size(max = BackupRules.PATH_CHARS)
        @Pattern(StoreRules.KMS_KEY_REGEX)
        @Nullable
        String kmsKeyId)
        implements StoreKind {

    public S3Spec {
        prefix = new StoreRoot.Bucket(Objects.toString(bucket, "")).clean(prefix);
    }

    /// A bucket with access keys, path-style addressing and no proxy.
    public S3Spec(
            String bucket,
            @Nullable String prefix,
            @Nullable String endpoint,
            @Nullable String region,
            String secretName) {
        this(bucket, prefix, endpoint, region, secretName, null, null, null, null, null, null);
    }
}
