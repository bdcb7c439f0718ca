package io.yike.local.cli;

import io.yike.local.process.SystemProperty;
import io.yike.local.stack.ReleaseArchive;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "package",
        description = "Writes the release archive yike-VERSION.tar.gz. Its bin/yike needs only Java 25.")
final class PackageCommand implements Callable<Integer> {

    private static final Pattern VERSION = Pattern.compile("platform-tests-(.+)\\.jar");
    private static final List<String> BESIDES = List.of(
            "LICENSE",
            "deploy/prometheus/alerts.yaml",
            "deploy/grafana/yike.json",
            "deploy/server/yike.service",
            "deploy/server/nginx.conf",
            "deploy/server/Caddyfile");

    @Option(names = "--out", paramLabel = "DIR", description = "The output folder (default: the current folder).")
    private Path folder = Path.of("");

    private final Console console = new Console(System.out);

    @Override
    public Integer call() throws IOException {
        var checkout = DataOption.checkout();
        // This command line, with all that it needs.
        var own = List.of(SystemProperty.get("java.class.path").split(File.pathSeparator, -1)).stream()
                .map(Path::of)
                .toList();
        var name = "yike-" + version(own);
        var target = Files.createDirectories(folder.toAbsolutePath()).resolve(name + ".tar.gz");
        // Whole or not at all.
        var unfinished = target.resolveSibling(name + ".tar.gz.new");
        try (var parcel = new ReleaseArchive(name, new BufferedOutputStream(Files.newOutputStream(unfinished)))) {
            parcel.add("bin/yike", launcher(), true);
            for (var jar : own) {
                parcel.add("lib/" + jar.getFileName(), jar);
            }
            for (var file : BESIDES) {
                parcel.add(file, checkout.resolve(file));
            }
            parcel.add("README.md", checkout.resolve("deploy/server/README.md"));
            try (var manual = Files.walk(checkout.resolve("docs"))) {
                for (var page : manual.filter(Files::isRegularFile).sorted().toList()) {
                    parcel.add(checkout.relativize(page).toString(), page);
                }
            }
            parcel.addServices(checkout);
        }
        Files.move(unfinished, target, StandardCopyOption.REPLACE_EXISTING);
        console.line("%s, %d MB: unpack it anywhere and read %s/README.md"
                .formatted(target, Files.size(target) / 1_000_000, name));
        return Yike.OK;
    }

    private static String version(List<Path> own) {
        return own.stream()
                .map(jar -> VERSION.matcher(String.valueOf(jar.getFileName())))
                .filter(Matcher::matches)
                .map(found -> String.valueOf(found.group(1)))
                .findFirst()
                .orElse("dev");
    }

    private static byte[] launcher() throws IOException {
        try (var script = Objects.requireNonNull(PackageCommand.class.getResourceAsStream("yike.sh"))) {
            return script.readAllBytes();
        }
    }
}
