package io.yike.cli.stack;

/// How the parts of a stack reach each other: directly, or through the proxies of a chaos run or drill.
@FunctionalInterface
public interface Wiring {

    Wiring DIRECT = (_, _, address) -> address;

    /// Returns the address at which one part reaches another.
    ///
    /// @param from the instance that connects, e.g. `order-service-2`
    /// @param to an instance, or `postgresql`, `redis`, `broker` or `payment-provider`
    /// @param address the target's real address, `host:port`
    /// @return `host:port`
    String between(String from, String to, String address);
}
