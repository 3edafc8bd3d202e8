package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The labels and annotations that the spec adds to the objects of a set.
///
/// Each object records their keys in annotations. Without that record, a key that was removed from the spec could not
/// be distinguished from one that another controller added.
public final class UserMetadata {
    private static final KeyRecord POD = KeyRecord.named("pod");
    private static final KeyRecord PVC = KeyRecord.named("pvc");
    private static final KeyRecord INHERITED = KeyRecord.named("inherited");
    private static final List<KeyRecord> RECORDS = List.of(POD, PVC, INHERITED);
    private static final String SEPARATOR = ",";

    private UserMetadata() {}

    /// The names of two bookkeeping annotations. They list which labels and which annotations an object got from a
    /// spec field such as `pvcMetadata`.
    private record KeyRecord(String labels, String annotations) {
        static KeyRecord named(String field) {
            String prefix = RedisReplicaSet.GROUP + "/" + field;
            return new KeyRecord(prefix + "-labels", prefix + "-annotations");
        }

        Map<String, String> of(MetadataSpec metadata) {
            Map<String, String> record = new LinkedHashMap<>();
            if (!metadata.labels().isEmpty()) {
                record.put(
                        labels,
                        String.join(SEPARATOR, new TreeSet<>(metadata.labels().keySet())));
            }
            if (!metadata.annotations().isEmpty()) {
                record.put(
                        annotations,
                        String.join(
                                SEPARATOR, new TreeSet<>(metadata.annotations().keySet())));
            }
            return record;
        }

        ObjectMetaBuilder addTo(ObjectMetaBuilder builder, @Nullable MetadataSpec metadata) {
            return metadata == null
                    ? builder
                    : builder.addToLabels(new TreeMap<>(metadata.labels()))
                            .addToAnnotations(new TreeMap<>(metadata.annotations()))
                            .addToAnnotations(of(metadata));
        }
    }

    /// Metadata that has only `spec.inheritedMetadata`.
    public static ObjectMetaBuilder inherited(RedisReplicaSetSpec spec) {
        return INHERITED.addTo(new ObjectMetaBuilder(), spec.inheritedMetadata());
    }

    /// Adds `spec.pvcMetadata`.
    static ObjectMetaBuilder addToPvc(ObjectMetaBuilder metadata, RedisReplicaSetSpec spec) {
        return PVC.addTo(metadata, spec.pvcMetadata());
    }

    /// Returns bookkeeping annotations that list the keys in `spec.podLabels` and `spec.podAnnotations`. They let
    /// the operator remove a key from the pod when it is removed from the spec.
    static Map<String, String> remembered(RedisReplicaSetSpec spec) {
        return POD.of(new MetadataSpec(spec.podLabels(), spec.podAnnotations()));
    }

    /// Applies the labels and annotations in `spec.inheritedMetadata` to `actual`, using [#updated]. Only for
    /// objects that get no other metadata from the user.
    public static Optional<ObjectMeta> inheritedBy(RedisReplicaSetSpec spec, ObjectMeta actual) {
        return updated(inherited(spec).build(), actual);
    }

    /// Applies the user's labels and annotations from `desired` to `actual`, keeping all other entries.
    ///
    /// @return empty if nothing changes
    public static Optional<ObjectMeta> updated(ObjectMeta desired, ObjectMeta actual) {
        ObjectMeta updated = actual.edit()
                .withLabels(merged(desired, actual, ObjectMeta::getLabels, UserMetadata::labelKeys))
                .withAnnotations(merged(desired, actual, ObjectMeta::getAnnotations, UserMetadata::annotationKeys))
                .build();
        return updated.equals(actual) ? Optional.empty() : Optional.of(updated);
    }

    /// Returns metadata that updates only the operator's own labels and annotations. All others stay as they are in
    /// `actual`. An invalid label or annotation from the user then cannot make the write fail.
    public static ObjectMeta unchanged(ObjectMeta desired, ObjectMeta actual) {
        ObjectMeta own = desired.edit().build();
        labelKeys(desired).forEach(own.getLabels()::remove);
        annotationKeys(desired).forEach(own.getAnnotations()::remove);
        return desired.edit()
                .withLabels(actual.getLabels())
                .addToLabels(own.getLabels())
                .withAnnotations(actual.getAnnotations())
                .addToAnnotations(own.getAnnotations())
                .build();
    }

    private static Map<String, String> merged(
            ObjectMeta desired,
            ObjectMeta actual,
            Function<ObjectMeta, Map<String, String>> entries,
            Function<ObjectMeta, List<String>> userKeys) {
        Map<String, String> merged = new LinkedHashMap<>(entries.apply(actual));
        for (String key :
                Stream.of(desired, actual).map(userKeys).flatMap(List::stream).toList()) {
            merged.compute(key, (_, _) -> entries.apply(desired).get(key));
        }
        return merged;
    }

    static List<String> labelKeys(ObjectMeta metadata) {
        return RECORDS.stream()
                .flatMap(record -> keys(metadata, record.labels()))
                .toList();
    }

    /// Returns the keys of all annotations that the object got from the user's spec. Also includes the operator's
    /// own annotations that keep track of the user's keys.
    static List<String> annotationKeys(ObjectMeta metadata) {
        return RECORDS.stream()
                .flatMap(record -> Stream.concat(
                        keys(metadata, record.annotations()), Stream.of(record.labels(), record.annotations())))
                .toList();
    }

    private static Stream<String> keys(ObjectMeta metadata, String annotation) {
        Map<String, String> annotations = metadata.getAnnotations();
        String text = annotations == null ? "" : annotations.getOrDefault(annotation, "");
        return text.isEmpty() ? Stream.empty() : Stream.of(text.split(SEPARATOR, -1));
    }
}
