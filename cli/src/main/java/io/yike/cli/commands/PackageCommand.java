package io.yike.cli.commands;

import io.yike.cli.process.SystemProperty;
import io.yike.cli.stack.BillOfMaterials;
import io.yike.cli.stack.BuildVersion;
import io.yike.cli.stack.ReleaseArchive;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "package",
        description = {
            "Writes the release archive yike-VERSION.tar.gz. Its bin/yike needs only Java 25.",
            "The archive runs offline with a JRE, and includes a list of its components."
        })
final class PackageCommand implements Callable<Integer> {

    private static final List<String> OTHER_FILES = List.of(
            "LICENSE",
            "CHANGELOG.md",
            "CHANGELOG.zh.md",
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
        // The jars of this command line and its libraries.
        var commandLineJars = List.of(SystemProperty.get("java.class.path").split(File.pathSeparator, -1)).stream()
                .map(Path::of)
                .toList();
        var name = "yike-" + BuildVersion.version();
        var target = Files.createDirectories(folder.toAbsolutePath()).resolve(name + ".tar.gz");
        console.line("Listing the components with Maven");
        var components = BillOfMaterials.write(checkout);
        var commit = BuildVersion.commit(checkout) + "\n";
        // Write to a temporary file first, so that an incomplete archive never has the final name.
        var unfinished = target.resolveSibling(name + ".tar.gz.new");
        try (var archive = new ReleaseArchive(name, new BufferedOutputStream(Files.newOutputStream(unfinished)))) {
            archive.add("bin/yike", launcher(), true);
            archive.add(BuildVersion.COMMIT_FILE, commit.getBytes(StandardCharsets.UTF_8), false);
            archive.add(BillOfMaterials.FILE, components);
            for (var jar : commandLineJars) {
                archive.addCommandLineJar(jar);
            }
            for (var file : OTHER_FILES) {
                archive.add(file, checkout.resolve(file));
            }
            archive.add("README.md", checkout.resolve("deploy/server/README.md"));
            try (var manual = Files.walk(checkout.resolve("docs"))) {
                for (var page : manual.filter(Files::isRegularFile).sorted().toList()) {
                    archive.add(checkout.relativize(page).toString(), page);
                }
            }
            archive.addServices(checkout);
        }
        Files.move(unfinished, target, StandardCopyOption.REPLACE_EXISTING);
        console.line("%s, %d MB: unpack it anywhere and read %s/README.md"
                .formatted(target, Files.size(target) / 1_000_000, name));
        return Yike.OK;
    }

    private static byte[] launcher() throws IOException {
        try (var script = Objects.requireNonNull(PackageCommand.class.getResourceAsStream("yike.sh"))) {
            return script.readAllBytes();
        }
    }
}
