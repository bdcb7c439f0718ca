package io.yike.kit.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadConverterTest {

    @Test
    void deletesOnlyTheUploadsOfEndedProcesses(@TempDir Path folder) throws IOException {
        String own = "yike-upload-" + ProcessHandle.current().pid();
        Files.createFile(folder.resolve(own + "-1.tmp"));
        Files.setLastModifiedTime(Files.createFile(folder.resolve(own + "-2.tmp")), FileTime.fromMillis(0));
        Files.createFile(folder.resolve("yike-upload-999999999-3.tmp"));
        Files.createFile(folder.resolve("other.tmp"));

        UploadConverter.deleteLeftovers(folder.toFile());

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder(own + "-1.tmp", "other.tmp");
    }
}
