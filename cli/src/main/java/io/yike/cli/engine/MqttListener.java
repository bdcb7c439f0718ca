package io.yike.cli.engine;

import java.net.URI;
import java.util.List;

/// RabbitMQ's MQTT port for sensor networks. `deploy/rabbitmq/with-accounts.sh` has the same settings for
/// Compose.
///
/// @param recyclingService checks the logins and topics of accounts that the broker does not have itself
public record MqttListener(int port, URI recyclingService) {

    static final List<String> PLUGINS = List.of("rabbitmq_mqtt", "rabbitmq_auth_backend_http");

    /// Lines for `rabbitmq.conf`.
    String configuration() {
        return """
                mqtt.listeners.tcp.default = 127.0.0.1:%1$s
                mqtt.allow_anonymous = false
                auth_backends.1 = internal
                auth_backends.2 = http
                auth_http.http_method = post
                auth_http.user_path = %2$s/user
                auth_http.vhost_path = %2$s/vhost
                auth_http.resource_path = %2$s/resource
                auth_http.topic_path = %2$s/topic
                """.formatted(port, recyclingService.resolve("/broker-auth"));
    }
}
