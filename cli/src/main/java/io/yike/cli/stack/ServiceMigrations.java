package io.yike.cli.stack;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The SQL migrations that the installed services bring along, their libraries' included.
public final class ServiceMigrations {

    private ServiceMigrations() {}

    /// Reads the text of each migration, by service name and then by file name.
    ///
    /// @param scratch a folder in which the services are unpacked
    public static Map<String, Map<String, String>> read(Path checkout, DataFolder scratch) throws IOException {
        var installation = new Installation(checkout);
        var byService = new HashMap<String, Map<String, String>>();
        for (var service : Service.values()) {
            if (service.database == null) {
                continue;
            }
            var program = ServiceProgram.unpack(
                    service,
                    installation,
                    installation.cache(scratch).resolve("libraries"),
                    scratch.of("programs").resolve(service.id));
            var scripts = new HashMap<String, String>();
            for (var entry : program.classPath()) {
                if (Files.isDirectory(entry)) {
                    collect(entry.resolve("db"), scripts);
                } else {
                    try (var jar = FileSystems.newFileSystem(entry)) {
                        collect(jar.getPath("db"), scripts);
                    }
                }
            }
            byService.put(service.id, scripts);
        }
        return byService;
    }

    private static void collect(Path folder, Map<String, String> scripts) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file :
                    files.filter(each -> each.toString().endsWith(".sql")).toList()) {
                scripts.put(String.valueOf(file.getFileName()), Files.readString(file));
            }
        }
    }
}
