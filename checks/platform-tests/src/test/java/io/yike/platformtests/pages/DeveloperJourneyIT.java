package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.sun.net.httpserver.HttpServer;
import io.yike.pages.Browsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A developer registers a webhook endpoint and checks that events arrive.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class DeveloperJourneyIT {

    @Test
    void connectsAnEndpointAndChecksItsSignature(RunningDemo demo) throws Exception {
        CompletableFuture<String> signature = new CompletableFuture<>();
        var endpoint = endpoint(signature);
        try {
            var page = demo.visit("developer", 1440, "en-GB");

            link(page, "Endpoints").click();
            button(page, "New endpoint").click();
            var dialog = page.getByRole(AriaRole.DIALOG);
            dialog.getByLabel("URL")
                    .fill("http://127.0.0.1:%d/".formatted(endpoint.getAddress().getPort()));
            dialog.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Create"))
                    .click();
            var secret = dialog.locator("pre").innerText();
            button(page, "I have saved it").click();
            button(page, "Send a test event").first().click();
            var received = signature.get(30, TimeUnit.SECONDS);

            link(page, "View webhooks").click();
            link(page, "webhook.endpoint_tested.v1").click();
            page.getByLabel("Secret").fill(secret);
            page.getByLabel("The signature you received").fill(received);
            assertThat(page.locator("main")).containsText("The signature is valid");
            assertThat(Browsers.obstacles(page)).isEmpty();

            link(page, "Endpoints").click();
            button(page, "Delete").first().click();
            dialog.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Delete"))
                    .click();
            assertThat(dialog).hasCount(0);
            assertThat(demo.browserErrors()).isEmpty();
        } finally {
            endpoint.stop(0);
        }
    }

    private static HttpServer endpoint(CompletableFuture<String> signature) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            // The endpoint also receives the events of the simulated residents' orders.
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (body.contains("webhook.endpoint_tested")) {
                signature.complete(exchange.getRequestHeaders().getFirst("webhook-signature"));
            }
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private static Locator link(Page page, String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name))
                .first();
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
