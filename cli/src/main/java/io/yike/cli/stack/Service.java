package io.yike.cli.stack;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The services, with their preferred ports and their databases.
public enum Service {
    IDENTITY("identity-service", 8081, "identity", 256, Purpose.LOGIN),
    ORDER("order-service", 8082, "order", 320, Purpose.QUOTE),
    STORE("store-service", 8083, "store", 320, Purpose.QUOTE),
    DISPATCH("dispatch-service", 8084, "dispatch", 320, Purpose.DELIVERY),
    WEBHOOK("webhook-service", 8087, "webhook", 256, Purpose.OTHER),
    BOOKING("booking-service", 8085, "booking", 256, Purpose.OTHER),
    RECYCLING("recycling-service", 8086, "recycling", 256, Purpose.OTHER),
    CITY("city-service", 8088, "city", 256, Purpose.OTHER),
    GATEWAY("gateway", 8080, null, 256, Purpose.LOGIN);

    public final String id;
    final int port;
    final @Nullable String database;
    final int heapMebibytes;
    public final Purpose purpose;

    Service(String id, int port, @Nullable String database, int heapMebibytes, Purpose purpose) {
        this.id = id;
        this.port = port;
        this.database = database;
        this.heapMebibytes = heapMebibytes;
        this.purpose = purpose;
    }

    /// The name of the environment variable that lists the base URLs of this service's instances.
    String urisVariable() {
        return "YIKE_" + name() + "_SERVICE_URIS";
    }

    public boolean takesPayments() {
        return this == ORDER || this == BOOKING || this == RECYCLING;
    }

    public boolean sendsMessages() {
        return this == IDENTITY || this == WEBHOOK;
    }

    public String instance(int number) {
        return instance(id, number);
    }

    /// The name of a service's instance.
    ///
    /// @param number 0 for the first, which has the service's own name
    public static String instance(String service, int number) {
        return number == 0 ? service : service + "-" + (number + 1);
    }

    public static List<Service> withUris() {
        return Arrays.stream(values()).filter(service -> service != GATEWAY).toList();
    }

    /// What a service is needed for, which decides when it starts.
    public enum Purpose {
        /// Every request needs the service, for authentication or routing.
        LOGIN,
        /// Quotes need the service.
        QUOTE,
        /// Deliveries need the service.
        DELIVERY,
        /// Orders do not need the service.
        OTHER
    }
}
