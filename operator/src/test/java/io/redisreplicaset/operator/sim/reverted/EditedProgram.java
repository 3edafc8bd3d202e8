package io.redisreplicaset.operator.sim.reverted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Loads a second copy of both programs and their tests, in which some source files are edited.
final class EditedProgram {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private EditedProgram() {}

    /// @param directory receives the edited sources and their classes
    static URLClassLoader load(List<SourceEdit> edits, Path directory) throws IOException {
        Set<Path> sources = new LinkedHashSet<>();
        for (SourceEdit edit : edits) {
            Path copy = directory.resolve(edit.file().getFileName());
            Files.writeString(copy, edit.applyTo(Files.readString(sources.add(copy) ? edit.file() : copy)));
        }
        compile(sources, directory);

        List<URL> path = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : CLASS_PATH.split(Pattern.quote(File.pathSeparator), -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static void compile(Set<Path> sources, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter diagnostics = new StringWriter();
        List<String> options = List.of("-d", classes.toString(), "-proc:none", "-nowarn", "-cp", CLASS_PATH);
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            boolean isCompiled = compiler.getTask(
                            diagnostics, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
            assertThat(isCompiled).as("%s", diagnostics).isTrue();
        }
    }
}
