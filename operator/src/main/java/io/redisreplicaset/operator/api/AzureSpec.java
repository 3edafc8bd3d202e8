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

/// A container in Azure Blob Storage, with its credentials.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "has(self.secretName) || has(self.serviceAccountName)",
        fieldPath = ".secretName",
        message = "is required unless serviceAccountName is set")
public record AzureSpec(
        @JsonPropertyDescription("Name of the storage account.")
        @Required
        @Size(max = StoreRules.WORD_CHARS)
        @Pattern(StoreRules.ACCOUNT_REGEX)
        String account,

        @JsonPropertyDescription("Name of the container. It must exist.")
        @Required
        @Size(max = StoreRules.WORD_CHARS)
        @Pattern(StoreRules.CONTAINER_REGEX)
        String container,

        @JsonPropertyDescription("Name prefix of new backups.")
        @Size(max = BackupRules.PREFIX_CHARS)
        @Pattern(BackupRules.PATH_REGEX)
        @Nullable
        String prefix,

        @JsonPropertyDescription("URL of the Blob service. Default: that of the account in Azure's public cloud.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(StoreRules.BLOB_ENDPOINT_REGEX)
        @Nullable
        String endpoint,

        @JsonPropertyDescription("A Secret with AZURE_STORAGE_KEY, AZURE_STORAGE_SAS_TOKEN or"
                + " AZURE_STORAGE_CONNECTION_STRING. It may have ca.crt.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String secretName,

        @JsonPropertyDescription("A ServiceAccount whose AKS workload identity is used instead of a key.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String serviceAccountName)
        implements StoreKind {

    public AzureSpec {
        prefix = root(account, container).clean(prefix);
    }

    static StoreRoot root(@Nullable String account, @Nullable String container) {
        return new StoreRoot.Container(Objects.toString(account, ""), Objects.toString(container, ""));
    }

    /// The container's URL.
    String url() {
        String service = endpoint == null ? "https://" + account + ".blob.core.windows.net" : endpoint;
        return service + (service.endsWith("/") ? "" : "/") + container;
    }
}
