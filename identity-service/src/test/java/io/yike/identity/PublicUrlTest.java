package io.yike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.env.MockEnvironment;

class PublicUrlTest {

    @Test
    void isTheDefaultOfTheIssuerAndTheRedirectUri() throws IOException {
        IdentityProperties properties =
                read(new MockEnvironment().withProperty("YIKE_PUBLIC_URL", "https://porto.example"));

        assertThat(properties.issuer()).hasToString("https://porto.example");
        assertThat(properties.pages().redirectUris()).containsExactly("https://porto.example/session/return");
        assertThat(properties.isBehindTls()).isTrue();
    }

    @Test
    void defaultsToTheIssuerAsInEarlierReleases() throws IOException {
        IdentityProperties properties =
                read(new MockEnvironment().withProperty("YIKE_ISSUER_URI", "https://old.example"));

        assertThat(properties.pages().redirectUris()).containsExactly("https://old.example/session/return");
    }

    private static IdentityProperties read(MockEnvironment environment) throws IOException {
        new YamlPropertySourceLoader()
                .load("application", new ClassPathResource("application.yaml"))
                .forEach(environment.getPropertySources()::addLast);
        return Binder.get(environment)
                .bind("yike.identity", IdentityProperties.class)
                .get();
    }
}
