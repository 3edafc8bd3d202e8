package io.redisreplicaset.operator.text;

import io.redisreplicaset.operator.text.StoreRoot.Resolution;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Implements [StoreRoot#resolve]. The store's options choose the server, so a URL only has to name the same bucket.
final class PastedLocation {
    private static final Pattern URL = Pattern.compile(
            "(?<scheme>[A-Za-z][A-Za-z0-9]*)://(?:(?<user>[^/@:]*)(?::[^/@]*)?@)?(?<host>[^/?#]*)(?<path>[^?#]*).*",
            Pattern.DOTALL);
    private static final Pattern IN_CLAIM = Pattern.compile("PVC +(?<name>[^\\s:]+): *(?<path>.*)");
    private static final Pattern VIRTUAL_HOST =
            Pattern.compile(".+\\.(s3[-.].*amazonaws\\.com(\\.cn)?|storage\\.googleapis\\.com)");
    private static final Pattern SLASHES = Pattern.compile("/");
    private static final Pattern ENCODED_SLASH = Pattern.compile("%2[Ff]");

    private static final Set<String> WEB_SCHEMES = Set.of("http", "https");
    private static final Set<String> BUCKET_SCHEMES = Set.of("s3", "s3a", "gs");
    private static final Set<String> CONTAINER_SCHEMES = Set.of("az", "azure", "abfs", "abfss", "wasb", "wasbs");

    private PastedLocation() {}

    /// @param user the container in Hadoop's Azure URLs; otherwise a login
    private record Url(String scheme, Optional<String> user, String host, List<String> path) {}

    static Resolution resolve(StoreRoot root, String text) {
        Matcher url = URL.matcher(text);
        if (url.matches()) {
            Url parts = new Url(
                    url.group("scheme").toLowerCase(Locale.ROOT),
                    Optional.ofNullable(url.group("user")),
                    url.group("host"),
                    segments(ENCODED_SLASH.matcher(url.group("path")).replaceAll("/")));
            return result(root, below(root, parts), parts.scheme() + "://" + parts.host() + url.group("path"));
        }
        Matcher claim = IN_CLAIM.matcher(text);
        if (claim.matches()) {
            boolean isThisStore =
                    root instanceof StoreRoot.Directory || root.equals(new StoreRoot.Claim(claim.group("name")));
            return result(root, Optional.of(segments(claim.group("path"))).filter(_ -> isThisStore), text);
        }
        List<String> path = segments(text);
        if (root instanceof StoreRoot.Directory directory && text.startsWith("/")) {
            return result(root, below(directory, path).or(() -> Optional.of(path)), text);
        }
        return result(root, Optional.of(path), text);
    }

    private static Optional<List<String>> below(StoreRoot root, Url url) {
        return switch (root) {
            case StoreRoot.Directory directory ->
                below(directory, url.path()).filter(_ -> url.scheme().equals("file"));
            case StoreRoot.Claim _ -> Optional.empty();
            case StoreRoot.Bucket bucket -> below(bucket, url);
            case StoreRoot.Container container -> below(container, url);
        };
    }

    private static Optional<List<String>> below(StoreRoot.Directory directory, List<String> absolute) {
        return after(segments(directory.path()), absolute);
    }

    private static Optional<List<String>> below(StoreRoot.Bucket bucket, Url url) {
        if (!WEB_SCHEMES.contains(url.scheme())) {
            return Optional.of(url.path())
                    .filter(_ ->
                            BUCKET_SCHEMES.contains(url.scheme()) && url.host().equals(bucket.name()));
        }
        Optional<List<String>> virtualHosted =
                Optional.of(url.path()).filter(_ -> url.host().startsWith(bucket.name() + "."));
        // Any other server may have its bucket's name, as backups.example.com/backups has.
        return VIRTUAL_HOST.matcher(url.host()).matches()
                ? virtualHosted
                : after(List.of(bucket.name()), url.path()).or(() -> virtualHosted);
    }

    private static Optional<List<String>> below(StoreRoot.Container container, Url url) {
        boolean hostIsAccount = url.host().startsWith(container.account() + ".");
        if (!WEB_SCHEMES.contains(url.scheme())) {
            boolean isThisContainer = url.user()
                    .map(name -> name.equals(container.name()) && hostIsAccount)
                    .orElseGet(() -> url.host().equals(container.name()));
            return Optional.of(url.path()).filter(_ -> CONTAINER_SCHEMES.contains(url.scheme()) && isThisContainer);
        }
        if (url.host().contains(".blob.core.") && !hostIsAccount) {
            return Optional.empty();
        }
        // An emulator has the account in the path.
        return after(List.of(container.account(), container.name()), url.path())
                .filter(_ -> !hostIsAccount)
                .or(() -> after(List.of(container.name()), url.path()));
    }

    private static Optional<List<String>> after(List<String> start, List<String> path) {
        return path.size() >= start.size() && path.subList(0, start.size()).equals(start)
                ? Optional.of(path.subList(start.size(), path.size()))
                : Optional.empty();
    }

    private static List<String> segments(String path) {
        return SLASHES.splitAsStream(path)
                .filter(segment -> !segment.isEmpty() && !segment.equals("."))
                .toList();
    }

    private static Resolution result(StoreRoot root, Optional<List<String>> path, String shown) {
        return path.filter(segments -> !segments.isEmpty() && !segments.contains(".."))
                .<Resolution>map(segments -> new Resolution.Inside(String.join("/", segments)))
                .orElseGet(() -> new Resolution.Refused("a path inside " + describe(root), "'" + shown + "'"));
    }

    private static String describe(StoreRoot root) {
        return switch (root) {
            case StoreRoot.Directory directory -> "the directory " + directory.path();
            case StoreRoot.Claim claim -> "the PVC " + claim.name();
            case StoreRoot.Bucket bucket -> "the bucket " + bucket.name();
            case StoreRoot.Container container ->
                "the container " + container.name() + " of the account " + container.account();
        };
    }
}
