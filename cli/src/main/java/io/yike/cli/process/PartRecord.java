package io.yike.cli.process;

/// The stored record of a running part, by which another run of the command line finds it.
///
/// @param address the address to display, e.g. `http://127.0.0.1:8080`
/// @param health where to check its health: an `http:` URL, or `tcp:PORT`
public record PartRecord(String part, ProcessIdentity process, String address, String health) {}
