package io.yike.demo;

/// Where the demo's gateway, site and simulators listen.
public final class ListenAddress {

    private ListenAddress() {}

    /// Loopback, except in a container, whose published ports do not lead to its loopback interface.
    public static String host() {
        return Boolean.parseBoolean(System.getenv("YIKE_DEMO_IN_CONTAINER")) ? "0.0.0.0" : "127.0.0.1";
    }
}
