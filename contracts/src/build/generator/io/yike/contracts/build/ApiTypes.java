package io.yike.contracts.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.openapitools.codegen.DefaultGenerator;
import org.openapitools.codegen.config.CodegenConfigurator;
import org.openapitools.codegen.config.GlobalSettings;

/**
 * Runs OpenAPI Generator for each contract that has changed, as many at a time as processors and memory allow. Its
 * Maven plugin would use one processor, and every other module waits for this code.
 */
public final class ApiTypes {

    /** The contracts that also get a client. */
    private static final Set<String> WITH_CLIENT =
            Set.of("order", "store", "dispatch", "identity", "recycling", "booking");

    private static final Map<String, Object> OPTIONS = Map.ofEntries(
            Map.entry("interfaceOnly", "true"),
            Map.entry("useSpringBoot4", "true"),
            Map.entry("useJackson3", "true"),
            Map.entry("useJspecify", "true"),
            Map.entry("useSealed", "true"),
            Map.entry("openApiNullable", "false"),
            Map.entry("useTags", "true"),
            Map.entry("skipDefaultInterface", "true"),
            Map.entry("documentationProvider", "none"),
            Map.entry("annotationLibrary", "none"),
            Map.entry("hideGenerationTimestamp", "true"),
            Map.entry("generateJsonIncludeAnnotations", "false"),
            Map.entry("generateJsonSetterNullsAnnotations", "false"),
            Map.entry("sourceFolder", "java"));

    private static final long HEAP_PER_THREAD = 300L << 20;

    private final Path module;
    private final Path output;

    private ApiTypes(Path module, Path output) {
        this.module = module;
        this.output = output;
    }

    /** Runs in this module's folder. The arguments are that folder, and the one whose "java" gets the sources. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        ApiTypes types = new ApiTypes(Path.of(arguments[0]), Path.of(arguments[1]));
        // The generator changes the case of names by the default locale, and Turkish has another capital "i".
        Locale.setDefault(Locale.ROOT);
        long fitting = Math.max(1, Runtime.getRuntime().maxMemory() / HEAP_PER_THREAD);
        ExecutorService threads = Executors.newFixedThreadPool(
                (int) Math.min(fitting, Runtime.getRuntime().availableProcessors()));
        try (Stream<Path> files = Files.list(types.module.resolve("openapi"))) {
            List<Future<?>> running = new ArrayList<>();
            for (Path contract : files.sorted().toList()) {
                if (contract.toString().endsWith(".yaml") && !contract.endsWith("common.yaml")) {
                    running.add(threads.submit(() -> types.update(contract)));
                }
            }
            for (Future<?> each : running) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void update(Path contract) {
        String name = contract.getFileName().toString().replaceFirst("(-service)?\\.yaml$", "");
        Path marker = output.resolve(name + ".generated");
        try {
            if (isUpToDate(marker, contract)) {
                return;
            }
            Files.deleteIfExists(marker);
            delete(output.resolve("java/io/yike/contracts").resolve(name));
            generate(contract, name, false);
            if (WITH_CLIENT.contains(name)) {
                generate(contract, name, true);
            }
            Files.createFile(marker);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isUpToDate(Path marker, Path contract) throws IOException {
        if (Files.notExists(marker)) {
            return false;
        }
        for (Path input : List.of(
                contract,
                module.resolve("openapi/common.yaml"),
                module.resolve("src/build/generator/io/yike/contracts/build/ApiTypes.java"),
                module.resolve("../pom.xml"))) {
            if (Files.getLastModifiedTime(input).compareTo(Files.getLastModifiedTime(marker)) > 0) {
                return false;
            }
        }
        return true;
    }

    /** Generates the server's interfaces with the models, or only the client's interfaces. */
    private void generate(Path contract, String name, boolean isClient) {
        String base = "io.yike.contracts." + name;
        Map<String, Object> options = new HashMap<>(OPTIONS);
        Map<String, String> parts = new HashMap<>(Map.of(
                "apis", "", "apiTests", "false", "apiDocs", "false", "modelTests", "false", "modelDocs", "false"));
        CodegenConfigurator configuration = new CodegenConfigurator()
                .setGeneratorName("spring")
                // The parser fails on a space in the path, and resolves references differently for a file URI.
                .setInputSpec("./openapi/" + contract.getFileName())
                .setOutputDir(output.toString())
                .setApiPackage(base + (isClient ? ".client" : ".api"))
                .setModelPackage(base + ".model")
                // Keeps API types distinct from domain types of the same name.
                .setModelNameSuffix("Json");
        if (isClient) {
            configuration.setLibrary("spring-http-interface");
            options.put("configPackage", base + ".client");
            options.put("springHttpClientAdapter", "rest-client");
        } else {
            parts.put("models", "");
        }
        options.forEach(configuration::addAdditionalProperty);
        parts.forEach(configuration::addGlobalProperty);
        // The generator keeps the global properties per thread, and this thread has generated other code before.
        GlobalSettings.reset();
        DefaultGenerator generator = new DefaultGenerator();
        generator.setGenerateMetadata(false);
        generator.opts(configuration.toClientOptInput()).generate();
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
