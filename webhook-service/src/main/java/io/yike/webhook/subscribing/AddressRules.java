package io.yike.webhook.subscribing;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import org.springframework.boot.http.client.InetAddressFilter;

/// Decides which IP addresses a webhook may call: only public ones, so that no request reaches an internal network
/// (SSRF).
///
/// Forbidden are the networks in IANA's special-purpose address registries (RFC 6890) that are not globally reachable,
/// multicast, and Azure's platform address. An IPv6 address must be global unicast (2000::/3). One that embeds an IPv4
/// address is checked as that address.
public final class AddressRules {

    private static final InetAddressFilter FORBIDDEN = InetAddressFilter.of(
            "0.0.0.0/8", // "this network" (RFC 791)
            "10.0.0.0/8",
            "100.64.0.0/10", // carrier-grade NAT
            "127.0.0.0/8",
            "168.63.129.16/32", // Azure's platform services
            "169.254.0.0/16", // link-local, including most clouds' metadata services
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.0.2.0/24",
            "192.31.196.0/24",
            "192.52.193.0/24",
            "192.88.99.0/24", // 6to4 relays
            "192.168.0.0/16",
            "192.175.48.0/24",
            "198.18.0.0/15",
            "198.51.100.0/24",
            "203.0.113.0/24",
            "224.0.0.0/4", // multicast
            "240.0.0.0/4", // reserved, and broadcast
            "2001::/23", // protocol assignments: Teredo, ORCHID, …
            "2001:db8::/32",
            "2002::/16", // 6to4
            "2620:4f:8000::/48",
            "3fff::/20");

    private static final InetAddressFilter PUBLIC =
            InetAddressFilter.of("0.0.0.0/0", "2000::/3").andNot(FORBIDDEN);

    /// The last 32 bits of these addresses are an IPv4 address.
    private static final InetAddressFilter NAT64 = InetAddressFilter.of("64:ff9b::/96");

    private final InetAddressFilter allowed;

    /// Creates the rules with exceptions.
    ///
    /// @param allowedNetworks networks that may be called although they are not public, such as `127.0.0.0/8`
    /// @throws IllegalArgumentException if one is neither an address nor in CIDR notation
    public AddressRules(List<String> allowedNetworks) {
        this.allowed = PUBLIC.or(allowedNetworks.toArray(String[]::new));
    }

    public boolean allow(InetAddress address) {
        byte[] bytes = address.getAddress();
        try {
            // This call turns an IPv4-mapped address into an IPv4 address.
            InetAddress target =
                    InetAddress.getByAddress(NAT64.matches(address) ? Arrays.copyOfRange(bytes, 12, 16) : bytes);
            return allowed.matches(address) || allowed.matches(target);
        } catch (UnknownHostException wrongLength) {
            throw new IllegalArgumentException(wrongLength);
        }
    }
}
