package io.yike.kit.http;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.ResourceHttpMessageConverter;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/// Gives a controller an uploaded body as a temporary file, which is deleted when the request ends. An upload that
/// arrives slowly or waits for its turn then holds no memory.
final class UploadConverter extends ResourceHttpMessageConverter {

    /// The name of an upload's file, with the id of its process.
    private static final Pattern NAME = Pattern.compile("yike-upload-([0-9]{1,18})-.*");

    UploadConverter() {
        deleteLeftovers(new File(Objects.requireNonNull(System.getProperty("java.io.tmpdir"))));
    }

    /// Deletes the uploads of killed processes, because they may hold personal data. Other users' files stay.
    static void deleteLeftovers(File folder) {
        for (File file : Objects.requireNonNullElse(folder.listFiles(), new File[0])) {
            Matcher name = NAME.matcher(file.getName());
            if (name.matches()
                    && !isRunningSince(Long.parseLong(Objects.requireNonNull(name.group(1))), file.lastModified())) {
                var _ = file.delete();
            }
        }
    }

    /// A restarted container's process has the id of its predecessor.
    private static boolean isRunningSince(long pid, long epochMillis) {
        return ProcessHandle.of(pid)
                .filter(process ->
                        process.info().startInstant().orElse(Instant.EPOCH).toEpochMilli() <= epochMillis)
                .isPresent();
    }

    @Override
    protected Resource readInternal(Class<? extends Resource> type, HttpInputMessage request) throws IOException {
        Path file =
                Files.createTempFile("yike-upload-" + ProcessHandle.current().pid() + "-", null);
        RequestContextHolder.currentRequestAttributes()
                .registerDestructionCallback(file.toString(), () -> delete(file), RequestAttributes.SCOPE_REQUEST);
        try (OutputStream content = Files.newOutputStream(file)) {
            request.getBody().transferTo(content);
        }
        return new FileSystemResource(file);
    }

    @Override
    protected boolean canWrite(@Nullable MediaType type) {
        return false;
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        }
    }
}
