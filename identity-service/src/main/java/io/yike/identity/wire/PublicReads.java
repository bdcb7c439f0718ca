package io.yike.identity.wire;

import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/// Allows reading what every visitor sees without a token. `yike.security.public-paths` cannot be used, because it
/// would open `PUT` as well.
@Configuration(proxyBeanMethods = false)
class PublicReads {

    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE + 2)
    SecurityFilterChain publicReadsChain(HttpSecurity http) {
        return http.securityMatcher(new OrRequestMatcher(Stream.of(
                                "/v1/help-contact",
                                "/v1/branding",
                                "/v1/branding/logo",
                                "/v1/language-files",
                                "/v1/legal-documents")
                        .<RequestMatcher>map(
                                path -> PathPatternRequestMatcher.withDefaults().matcher(HttpMethod.GET, path))
                        .toList()))
                .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .build();
    }
}
