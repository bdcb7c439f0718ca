package io.yike.demo.cli;

import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.engine.Folders;
import io.yike.demo.DemoCity;
import io.yike.demo.StackAddresses;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The text with the details of `yike up`: URLs, demo credentials and sample calls.
final class Announcement {

    /// Sample requests for a stack without the demo city. The API accepts them, although no store can serve them.
    private static final DemoCity.SampleRequests ANY_BASKET = new DemoCity.SampleRequests("""
            {"fulfilment":"delivery","lines":[{"sku":"6901234567892","quantity":1,"unitPrice":{"amount":650,"currency":"CNY"}}],"destination":{"lat":31.2304,"lng":121.4737}}""".strip(), """
            {"fulfilment":"delivery","lines":[{"sku":"6901234567892","quantity":1,"unitPrice":{"amount":650,"currency":"CNY"}}],"destination":{"point":{"lat":31.2304,"lng":121.4737},"address":"88 Ninghai Road"},"recipient":{"name":"Lin","phone":"+8613800000000"},"payment":{"method":"cash"}}""".strip());

    private Announcement() {}

    static DemoCity.SampleRequests anyBasket(String currency) {
        return new DemoCity.SampleRequests(
                ANY_BASKET.quote().replace("CNY", currency), ANY_BASKET.order().replace("CNY", currency));
    }

    /// @param bridge the broker login of a fleet bridge, if it is known
    static String of(StackAddresses stack, Optional<AmqpAddress> bridge, DemoCity.SampleRequests samples) {
        var gateway = stack.gateway();
        return """

                URLs
                  gateway         %s
                  API docs        %s/docs
                  health          %s/health
                  token endpoint  %s
                  demo cashier    %s/cashier
                  demo inbox      %s/inbox
                Demo credentials (client credentials grant; kept in the data folder)
                  platform  %s  %s
                  operator  %s  %s
                %sTry it
                TOKEN=$(curl -s -u '%s:%s' -d grant_type=client_credentials %s | sed 's/.*"access_token":"\\([^"]*\\)".*/\\1/')
                curl -s %s/v1/quotes -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' -H "Idempotency-Key: $(date +%%s)-quote" -d '%s'
                curl -s %s/v1/orders -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' -H "Idempotency-Key: $(date +%%s)-order" -d '%s'
                """.formatted(
                        stack.gateways().stream().map(URI::toString).collect(Collectors.joining("  ")),
                        gateway,
                        gateway,
                        stack.tokenUri(),
                        stack.paymentProvider(),
                        stack.paymentProvider(),
                        stack.platform().clientId(),
                        stack.platform().clientSecret(),
                        stack.operator().clientId(),
                        stack.operator().clientSecret(),
                        bridge.map(Announcement::ofBridge).orElse(""),
                        stack.platform().clientId(),
                        stack.platform().clientSecret(),
                        stack.tokenUri(),
                        gateway,
                        samples.quote(),
                        gateway,
                        samples.order());
    }

    /// Adds the text to the values of the docs page.
    static void addToDocs(StackAddresses stack, String details) throws IOException {
        var values = (ObjectNode) JsonMapper.shared().readTree(stack.docs());
        Folders.writePrivate(
                stack.docs(), values.put("details", details.strip()).toString());
    }

    private static String ofBridge(AmqpAddress bridge) {
        return """
                Fleet bridge (AMQP 0-9-1 at %s; contracts/telemetry.asyncapi.yaml)
                  %s  %s
                """.formatted(bridge.addresses(), bridge.user(), bridge.password());
    }
}
