package io.yike.build;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone and NullAway on a module's sources, inside Maven's JVM, and writes no classes.
 *
 * <p>The compiler plugin would load and JIT-compile Error Prone again for each compilation, which takes longer than
 * checking most modules. Here all modules share the class loader of this class.
 */
public final class StaticChecks {

    private static final List<String> OPTIONS = List.of(
            "-proc:none",
            // The default of 100 could be used up by findings in old lines.
            "-Xmaxwarns",
            "100000",
            "-XDcompilePolicy=simple",
            "--should-stop=ifError=FLOW",
            "-XDaddTypeAnnotationsToSymbol=true",
            "-Xplugin:ErrorProne -Xep:DefaultLocale:WARN -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true"
                    + " -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:JSpecifyExperimental=true");

    /** The check DefaultLocale applies to the lines that were written after this commit. */
    static final String BEFORE_LOCALE_CHECK = "4c7c2a35";

    private StaticChecks() {}

    /**
     * The arguments are the module's test class path; {@code all}, or a file that lists the absolute paths of the
     * sources to check; and the module's source folders, which are checked one by one.
     */
    public static void main(String[] arguments) throws IOException {
        List<Path> classPath = Arrays.stream(arguments[0].split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        List<String> findings = new ArrayList<>();
        Predicate<Path> isSelected = selection(arguments[1]);
        for (String folder : List.of(arguments).subList(2, arguments.length)) {
            findings.addAll(findings(Path.of(folder), isSelected, classPath));
        }
        if (!findings.isEmpty()) {
            throw new IllegalStateException("Error Prone or NullAway found:\n" + String.join("\n", findings));
        }
    }

    static Predicate<Path> selection(String list) throws IOException {
        if (list.equals("all")) {
            return source -> true;
        }
        Set<String> listed = Set.copyOf(Files.readAllLines(Path.of(list)));
        return source -> listed.contains(source.toString());
    }

    /** Returns the errors and warnings in the selected Java files under the folder, which need not exist. */
    static List<String> findings(Path folder, Predicate<Path> isSelected, List<Path> classPath) throws IOException {
        List<Path> sources = javaFiles(folder).stream().filter(isSelected).toList();
        if (sources.isEmpty()) {
            return List.of();
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            JavacTask task = (JavacTask) compiler.getTask(
                    new StringWriter(),
                    withSharedPlugins(files),
                    diagnostics,
                    OPTIONS,
                    null,
                    files.getJavaFileObjectsFromPaths(sources));
            task.analyze();
        }
        OldLines oldLines = new OldLines(BEFORE_LOCALE_CHECK);
        return diagnostics.getDiagnostics().stream()
                // The compilation has already applied javac's own warnings, with the build's exceptions.
                .filter(found ->
                        found.getKind() == Diagnostic.Kind.ERROR || "compiler.warn.error.prone".equals(found.getCode()))
                .filter(found -> !predatesItsCheck(found, oldLines))
                .map(StaticChecks::describe)
                .toList();
    }

    private static boolean predatesItsCheck(Diagnostic<? extends JavaFileObject> found, OldLines oldLines) {
        JavaFileObject source = found.getSource();
        return source != null
                && found.getMessage(Locale.ROOT).startsWith("[DefaultLocale]")
                && oldLines.contains(Path.of(source.toUri()), found.getLineNumber());
    }

    private static String describe(Diagnostic<? extends JavaFileObject> found) {
        String place =
                found.getSource() == null ? "" : found.getSource().getName() + ":" + found.getLineNumber() + ": ";
        return place + found.getMessage(Locale.ROOT);
    }

    private static List<Path> javaFiles(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    /** Makes javac find Error Prone, and Error Prone find NullAway, through the class loader of this class. */
    private static JavaFileManager withSharedPlugins(StandardJavaFileManager files) {
        return new ForwardingJavaFileManager<>(files) {
            @Override
            public boolean hasLocation(Location location) {
                return location.equals(StandardLocation.ANNOTATION_PROCESSOR_PATH) || super.hasLocation(location);
            }

            @Override
            public ClassLoader getClassLoader(Location location) {
                // javac would close the shared loader itself, but cannot close this child.
                return new ClassLoader(StaticChecks.class.getClassLoader()) {};
            }
        };
    }
}
