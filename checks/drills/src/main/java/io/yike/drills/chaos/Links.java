package io.yike.drills.chaos;

import io.yike.cli.stack.Wiring;
import io.yike.proxy.TcpProxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/// Puts a fault-injecting proxy into each connection of the stack.
final class Links implements Wiring, AutoCloseable {

    /// The name of the demo city's clients as the source of a connection to a gateway.
    static final String CLIENTS = "clients";

    private final Map<String, Link> links = new ConcurrentSkipListMap<>();

    /// The proxy for the connections from one part to another.
    record Link(String from, String to, TcpProxy proxy) {}

    @Override
    public String between(String from, String to, String address) {
        var colon = address.lastIndexOf(':');
        var link = links.computeIfAbsent(
                from + " to " + to,
                _ -> new Link(
                        from,
                        to,
                        new TcpProxy(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))));
        return "127.0.0.1:" + link.proxy().port();
    }

    /// The proxied URLs at which clients reach the gateways.
    List<URI> proxiedGateways(List<URI> gateways, List<String> names) {
        var proxied = new ArrayList<URI>();
        for (int number = 0; number < gateways.size(); number++) {
            var uri = gateways.get(number);
            proxied.add(
                    URI.create("http://" + between(CLIENTS, names.get(number), uri.getHost() + ":" + uri.getPort())));
        }
        return List.copyOf(proxied);
    }

    List<Link> all() {
        return List.copyOf(links.values());
    }

    List<Link> to(String part) {
        return links.values().stream().filter(link -> link.to().equals(part)).toList();
    }

    List<Link> between(String from, String to) {
        return links.values().stream()
                .filter(link -> link.from().equals(from) && link.to().equals(to))
                .toList();
    }

    /// Removes all faults from the proxies.
    void clearFaults() {
        links.values().forEach(link -> {
            link.proxy().disarm();
            link.proxy().open();
        });
    }

    @Override
    public void close() {
        links.values().forEach(link -> link.proxy().close());
    }
}
