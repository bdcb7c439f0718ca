package io.yike.demo.city;

import io.yike.demo.city.district.Rider;
import io.yike.demo.city.district.Shop;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/// The keys under which the registry lists the demo city's stores, people and clients.
public final class RegistryKeys {

    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("yyMMddHHmmss").withZone(ZoneOffset.UTC);

    private RegistryKeys() {}

    /// A prefix for the references and idempotency keys of one run.
    public static String ofRun(String kind, Clock clock) {
        return kind + "-" + SECOND.format(clock.instant());
    }

    public static String of(Shop shop) {
        return "shop " + shop.key();
    }

    public static String of(Rider rider) {
        return "rider " + rider.phone();
    }

    public static String terminalOf(Shop shop) {
        return "Till of " + shop.key();
    }

    public static String phoneOf(Rider rider) {
        return "Phone of " + rider.key();
    }
}
