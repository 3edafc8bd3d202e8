package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redisreplicaset.operator.text.StoreRoot;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The storage location of backups: a bucket, an Azure container or a PVC. The CEL rules mirror [StoreRules].
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "[has(self.s3), has(self.azure), has(self.gcs), has(self.claimName)].exists_one(x, x)",
        message = "must have " + StoreRules.KINDS)
public record BackupStore(
        @JsonPropertyDescription("A bucket in S3 or an S3-compatible object store.") @Nullable
        S3Spec s3,

        @JsonPropertyDescription("A PersistentVolumeClaim in the same namespace, which you create and manage.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String claimName,

        @JsonPropertyDescription("A container in Azure Blob Storage.") @Nullable
        AzureSpec azure,

        @JsonPropertyDescription("A bucket in Google Cloud Storage, from GKE. With HMAC keys, use s3.") @Nullable
        GcsSpec gcs) {

    /// An S3 bucket or a PVC.
    public BackupStore(@Nullable S3Spec s3, @Nullable String claimName) {
        this(s3, claimName, null, null);
    }

    /// A store that validation refuses for having no field counts as a PVC without a name, which no pod can mount.
    public StoreKind kind() {
        return kinds().findFirst().orElseGet(() -> new StoreKind.Claim(""));
    }

    Stream<StoreKind> kinds() {
        return Stream.<@Nullable StoreKind>of(s3, azure, gcs, claimName == null ? null : new StoreKind.Claim(claimName))
                .flatMap(Stream::ofNullable);
    }

    /// Returns the human-readable location of a file in this store, which is also accepted as a path.
    public String locate(String path) {
        return switch (kind()) {
            case StoreKind.Claim claim -> "PVC " + claim.name() + ": " + path;
            case S3Spec bucket -> "s3://" + bucket.bucket() + "/" + path;
            case AzureSpec container -> container.url() + "/" + path;
            case GcsSpec bucket -> "gs://" + bucket.bucket() + "/" + path;
        };
    }

    StoreRoot root() {
        return switch (kind()) {
            case StoreKind.Claim claim -> new StoreRoot.Claim(claim.name());
            case S3Spec bucket -> new StoreRoot.Bucket(Objects.toString(bucket.bucket(), ""));
            case AzureSpec container -> AzureSpec.root(container.account(), container.container());
            case GcsSpec bucket -> new StoreRoot.Bucket(Objects.toString(bucket.bucket(), ""));
        };
    }
}
