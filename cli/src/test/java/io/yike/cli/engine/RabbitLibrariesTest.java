package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class RabbitLibrariesTest {

    @TempDir
    Path folder;

    private Path plugins;
    private Path links;

    @BeforeEach
    void chooseFolders() {
        plugins = folder.resolve("plugins");
        links = folder.resolve("links");
    }

    @Test
    void linksTheServersTransitiveDependencies() throws Exception {
        library("rabbit", "3.10.8", "kernel, rabbitmq_prelaunch,\n  ra");
        library("ra", "2.2.0", "kernel,aten");
        library("aten", "0.5.8", "");
        library("rabbitmq_prelaunch", "3.10.8", "kernel");
        library("rabbitmq_management", "3.10.8", "rabbit");

        assertThat(RabbitLibraries.linkNeeded(plugins, links, List.of())).isTrue();

        assertThat(links.toFile().list())
                .containsExactlyInAnyOrder("rabbit-3.10.8", "ra-2.2.0", "aten-0.5.8", "rabbitmq_prelaunch-3.10.8");
        assertThat(links.resolve("aten-0.5.8/ebin/aten.app")).exists();
    }

    @Test
    void removesOldLinksAfterAnUpgrade() throws Exception {
        library("rabbit", "3.10.8", "kernel");
        assertThat(RabbitLibraries.linkNeeded(plugins, links, List.of())).isTrue();
        Folders.delete(plugins);
        library("rabbit", "4.1.0", "kernel");

        assertThat(RabbitLibraries.linkNeeded(plugins, links, List.of())).isTrue();

        assertThat(links.toFile().list()).containsExactly("rabbit-4.1.0");
        assertThat(plugins.resolve("rabbit-4.1.0/ebin/rabbit.app")).exists();
    }

    @Test
    void linksNothingForAnUnknownLayout() throws Exception {
        Files.createDirectories(plugins);
        Files.createFile(plugins.resolve("rabbit-3.6.0.ez"));

        assertThat(RabbitLibraries.linkNeeded(plugins, links, List.of())).isFalse();
        assertThat(RabbitLibraries.linkNeeded(folder.resolve("nowhere"), links, List.of()))
                .isFalse();

        assertThat(links).doesNotExist();
    }

    private void library(String name, String version, String needs) throws IOException {
        var ebin = Files.createDirectories(plugins.resolve(name + "-" + version + "/ebin"));
        Files.writeString(
                ebin.resolve(name + ".app"),
                "{application,%s,[{vsn,\"%s\"},\n {applications, [%s]},{env,[{rabbit,1}]}]}."
                        .formatted(name, version, needs));
    }
}
