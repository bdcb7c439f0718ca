package io.yike.identity;

import io.yike.kit.testing.ServiceTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.test.context.TestPropertySource;

/// Runs a test in the application context that most tests of this service share. All of them request their codes from
/// the same address, so its limit is raised.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ServiceTest
@TestPropertySource(
        properties = {
            "YIKE_BOOTSTRAP_OPERATOR_SECRET=operator-secret",
            "YIKE_SERVICE_CLIENT_SECRET=service-secret",
            "YIKE_PAGES_CLIENT_SECRET=" + OAuthClient.PAGES_SECRET,
            "YIKE_PAGES_REDIRECT_URIS=" + OAuthClient.REDIRECT,
            "yike.identity.codes.per-address-and-hour=1000"
        })
@interface SharedContext {}
