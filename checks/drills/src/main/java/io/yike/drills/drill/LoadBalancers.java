package io.yike.drills.drill;

import io.yike.demo.StackAddresses;
import io.yike.proxy.TcpProxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// One stable address each for the gateways and for identity-service's keys and tokens, as a production city has.
/// Both begin with the first instance.
final class LoadBalancers implements AutoCloseable {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String GATEWAY = "gateway";
    private static final String IDENTITY = "identity-service";

    private final Map<String, TcpProxy> proxies = new HashMap<>();

    /// Replaces the gateways' addresses with that of their load balancer, for [DrillRun#editAddresses].
    StackAddresses forClients(StackAddresses stack) {
        return stack.withGateways(List.of(balancerUrl(GATEWAY, stack.gateway())));
    }

    /// Points a service's variables at the load balancer of identity-service.
    void forService(Map<String, String> variables) {
        for (var name : List.of("YIKE_JWK_SET_URI", "YIKE_TOKEN_URI")) {
            var direct = URI.create(Objects.requireNonNull(variables.get(name)));
            variables.put(name, balancerUrl(IDENTITY, direct) + direct.getPath());
        }
    }

    /// Makes the service's load balancer send new connections to these instances. Does nothing for a service
    /// without a load balancer.
    synchronized void use(String service, List<URI> instances) {
        var proxy = proxies.get(service);
        if (proxy != null) {
            proxy.balance(instances.stream()
                    .map(uri -> new InetSocketAddress(InetAddress.getLoopbackAddress(), uri.getPort()))
                    .toList());
        }
    }

    private synchronized URI balancerUrl(String service, URI first) {
        var proxy = proxies.computeIfAbsent(service, _ -> new TcpProxy(LOOPBACK, first.getPort()));
        return URI.create("http://" + LOOPBACK + ":" + proxy.port());
    }

    @Override
    public synchronized void close() {
        proxies.values().forEach(TcpProxy::close);
    }
}
