package io.yike.order.rounds.adapter;

import static org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher.pathPattern;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.util.matcher.OrRequestMatcher;

/// Opens only `GET` to callers without a token. `yike.security.public-paths` would open `POST` as well.
@Configuration(proxyBeanMethods = false)
class RoundsSecurity {

    @Bean
    @Order(1)
    SecurityFilterChain publicRounds(HttpSecurity http) {
        return http.securityMatcher(new OrRequestMatcher(
                        pathPattern(HttpMethod.GET, "/v1/rounds"), pathPattern(HttpMethod.GET, "/v1/rounds/{roundId}")))
                .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .build();
    }
}
