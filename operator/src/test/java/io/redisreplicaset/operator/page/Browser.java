package io.redisreplicaset.operator.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.security.auth.module.UnixSystem;
import io.redisreplicaset.operator.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assumptions;

/// A headless Chromium, driven by the few W3C WebDriver commands that the dashboard tests need.
@NullMarked
public final class Browser implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String address;

    private Browser(Process driver, int port) {
        this.driver = driver;
        this.address = "http://127.0.0.1:" + port;
    }

    /// Skips the test where there is no Chromium.
    public static void assumeInstalled() {
        boolean isInstalled = onPath("chromium").isPresent();
        Assumptions.assumeTrue(isInstalled && onPath("chromedriver").isPresent(), "no chromium and chromedriver");
    }

    public static Browser start(Path directory, int width, int height) throws IOException {
        int port = FreePorts.findConsecutive(1);
        Process driver = new ProcessBuilder("chromedriver", "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("chromedriver.log").toFile())
                .start();
        Browser browser = new Browser(driver, port);
        try {
            browser.begin(onPath("chromium").orElseThrow(), flags(directory, width, height));
        } catch (RuntimeException | IOException failed) {
            browser.close();
            throw failed;
        }
        return browser;
    }

    private static List<String> flags(Path directory, int width, int height) {
        List<String> flags = new ArrayList<>(List.of(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--hide-scrollbars",
                // Disables animations, so that no element moves during a click.
                "--force-prefers-reduced-motion",
                // Disables DNS. One name resolves to loopback, to simulate DNS rebinding.
                "--host-resolver-rules=MAP rebound.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--no-proxy-server",
                "--window-size=" + width + "," + height,
                "--user-data-dir=" + directory.resolve("chromium")));
        if (new UnixSystem().getUid() == 0) {
            flags.add("--no-sandbox");
        }
        return flags;
    }

    private void begin(Path chromium, List<String> flags) throws IOException {
        await("chromedriver")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> call("GET", "/status", Map.of()).path("ready").asBoolean());
        Map<String, Object> wanted = Map.of(
                "goog:chromeOptions", Map.of("binary", chromium.toString(), "args", flags),
                "goog:loggingPrefs", Map.of("browser", "SEVERE"));
        JsonNode session = call("POST", "/session", Map.of("capabilities", Map.of("alwaysMatch", wanted)));
        address += "/session/" + session.path("sessionId").asText();
    }

    private static Optional<Path> onPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(entry -> Path.of(entry, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public void open(String url) throws IOException {
        call("POST", "/url", Map.of("url", url));
    }

    /// The visible text of all elements that match the selector.
    public String text(String selector) throws IOException {
        String script = "return [...document.querySelectorAll(arguments[0])]"
                + ".filter(each => each.checkVisibility()).map(each => each.innerText).join('\\n')";
        return call("POST", "/execute/sync", Map.of("script", script, "args", List.of(selector)))
                .asText();
    }

    /// The text of each element that the selector finds and whose content does not fit into its box.
    public List<String> clipped(String selector) throws IOException {
        String script = "return [...document.querySelectorAll(arguments[0])]"
                + ".filter(each => each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight)"
                + ".map(each => each.innerText)";
        return call("POST", "/execute/sync", Map.of("script", script, "args", List.of(selector)))
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    public void awaitText(String selector, String... parts) {
        await(selector)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(text(selector))
                        .as("%s of the page\n%s\n", selector, text("body"))
                        .contains(parts));
    }

    /// Clicks the element as soon as it exists and is not covered.
    public void click(String selector) {
        await(selector).atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            JsonNode found = call("POST", "/element", Map.of("using", "css selector", "value", selector));
            call("POST", "/element/" + found.elements().next().asText() + "/click", Map.of());
        });
    }

    /// The script errors and Content Security Policy violations since the last call.
    public List<String> errors() throws IOException {
        return call("POST", "/se/log", Map.of("type", "browser")).findValuesAsText("message");
    }

    public void screenshot(Path png) throws IOException {
        Files.write(
                png,
                Base64.getDecoder().decode(call("GET", "/screenshot", Map.of()).asText()));
    }

    private JsonNode call(String method, String path, Map<String, ?> body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path))
                .timeout(TIMEOUT)
                .method(
                        method,
                        method.equals("POST")
                                ? HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))
                                : HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            JsonNode value = JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .path("value");
            if (value.has("error")) {
                throw new IOException(path + ": " + value.path("message").asText());
            }
            return value;
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
            throw new IOException(wanted);
        }
    }

    @Override
    public void close() throws IOException {
        List<ProcessHandle> started = driver.descendants().toList();
        try {
            if (address.contains("/session/")) {
                call("DELETE", "", Map.of());
            }
        } finally {
            started.forEach(ProcessHandle::destroyForcibly);
            driver.destroyForcibly().onExit().join();
            http.shutdownNow();
        }
    }
}
