package io.yike.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that the property `spring-boot.version` in pom.xml has the version of the parent POM.
class DependenciesTest {

    private static final Pattern PARENT =
            Pattern.compile("<artifactId>spring-boot-starter-parent</artifactId>\\s*<version>([^<]+)<");

    @Test
    void theSpringBootPropertyMatchesTheParent() throws IOException {
        String pom = Files.readString(Path.of("../pom.xml"));
        Matcher parent = PARENT.matcher(pom);

        assertThat(parent.find()).isTrue();
        assertThat(pom).contains("<spring-boot.version>" + parent.group(1) + "</spring-boot.version>");
    }
}
