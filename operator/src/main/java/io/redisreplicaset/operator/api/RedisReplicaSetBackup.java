package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.Serial;
import java.time.Instant;

/// The custom resource for one backup. It outlives its replica set. Deleting it keeps the RDB file: only retention
/// deletes files.
@Group(RedisReplicaSet.GROUP)
@Version(RedisReplicaSet.VERSION)
@Kind("RedisReplicaSetBackup")
@Singular("redisreplicasetbackup")
@Plural("redisreplicasetbackups")
@ShortNames("rrsbackup")
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(value = "size(self.metadata.name) <= 63", message = "metadata.name must have at most 63 characters")
@AdditionalPrinterColumn(name = "SET", jsonPath = ".spec.setName", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "NODE", jsonPath = ".status.node", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "BYTES", jsonPath = ".status.bytes", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "AGE",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "MESSAGE",
        jsonPath = ".status.message",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
public final class RedisReplicaSetBackup extends CustomResource<BackupSpec, BackupStatus> implements Namespaced {
    @Serial
    private static final long serialVersionUID = 1L;

    /// Builds a backup resource that has not been sent to the API server yet.
    public static RedisReplicaSetBackup of(ObjectMeta metadata, String setName) {
        RedisReplicaSetBackup backup = new RedisReplicaSetBackup();
        backup.setMetadata(metadata);
        backup.setSpec(new BackupSpec(setName, null));
        return backup;
    }

    public Instant created() {
        return Instant.parse(getMetadata().getCreationTimestamp());
    }

    @Override
    protected BackupStatus initStatus() {
        return BackupStatus.NEW;
    }
}
