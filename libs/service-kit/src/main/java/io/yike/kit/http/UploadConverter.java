package io.yike.kit.http;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    @Override
    protected Resource readInternal(Class<? extends Resource> type, HttpInputMessage request) throws IOException {
        Path file = Files.createTempFile("yike-upload", null);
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
