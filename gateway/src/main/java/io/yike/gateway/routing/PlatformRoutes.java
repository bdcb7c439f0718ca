package io.yike.gateway.routing;

import static io.yike.gateway.routing.RouteSpec.route;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.HEAD;
import static org.springframework.http.HttpMethod.POST;
import static org.springframework.http.HttpMethod.PUT;

import io.yike.gateway.GatewayProperties.Limits;
import java.util.List;
import java.util.Set;

/// All public routes; the first match wins. Any other path returns 404, including the operations between services
/// (`POST /v1/serviceability`, `GET /v1/orders/{id}/recipient`, `GET /v1/residents/{id}/record`).
final class PlatformRoutes {

    static final String ORDERS = "order-service";
    private static final String STORES = "store-service";
    private static final String DISPATCH = "dispatch-service";
    private static final String IDENTITY = "identity-service";
    private static final String WEBHOOKS = "webhook-service";
    private static final String RECYCLING = "recycling-service";
    private static final String BOOKINGS = "booking-service";
    private static final String CITY = "city-service";

    /// The routes on which many clients wait for news.
    static final Set<String> LONG_POLLS = Set.of("store-offers", "courier-offers", "event-feed");

    static final List<RouteSpec> ALL = List.of(
            route(
                            "sign-in",
                            IDENTITY,
                            "/oauth2/**",
                            "/.well-known/**",
                            "/login/**",
                            "/logout",
                            "/userinfo",
                            "/connect/logout",
                            "/v1/codes",
                            "/v1/sign-ups",
                            "/v1/password-resets")
                    .checkedByService(),
            route(
                            "logo-and-legal-documents",
                            IDENTITY,
                            "/v1/branding/logo",
                            "/v1/legal-documents",
                            "/v1/language-files/**")
                    .body(Limits::photo)
                    .breaker("identity"),
            // A test SMS waits for the carrier's delivery report.
            route("test-message", IDENTITY, "/v1/message-channels/test").slow(),
            route(
                    "identity",
                    IDENTITY,
                    "/v1/organisations/**",
                    "/v1/clients/**",
                    "/v1/users/**",
                    "/v1/memberships/**",
                    "/v1/residents",
                    "/v1/residents/*",
                    "/v1/residents/*/contacts",
                    "/v1/residents/*/desk-verification",
                    "/v1/resident-lookups",
                    "/v1/invitations/**",
                    "/v1/applications/**",
                    "/v1/message-channels/**",
                    "/v1/me/language",
                    "/v1/me/staff-email",
                    "/v1/me/legal-acceptance",
                    "/v1/operators",
                    "/v1/password-links",
                    "/v1/branding",
                    "/v1/me/wechat/**",
                    "/v1/help-contact/**",
                    "/v1/mandates/**"),
            route(
                            "public-ratings",
                            ORDERS,
                            "/v1/ratings",
                            "/v1/delivery-fee",
                            "/v1/rounds",
                            "/v1/rounds/*",
                            "/v1/campaigns",
                            "/v1/campaigns/*")
                    .only(GET, HEAD),
            route("order-events", ORDERS, "/v1/orders/*/events").eventStream(),
            route("meal-orders", ORDERS, "/v1/rounds/*/standing-orders").slow(),
            route("member-import", ORDERS, "/v1/programmes/*/member-imports").upload(Limits::bulk),
            // These call every other service before their response begins.
            route("resident-export", ORDERS, "/v1/residents/*/export", "/v1/residents/*/erasure-preview")
                    .only(GET)
                    .slow(),
            route(
                            "orders",
                            ORDERS,
                            "/v1/quotes/**",
                            "/v1/orders/**",
                            "/v1/order-lookups",
                            "/v1/pickup-code-lookups",
                            "/v1/tracking-lookups",
                            "/v1/ratings/**",
                            "/v1/rounds/**",
                            "/v1/pickup-points/**",
                            "/v1/standing-orders/**",
                            "/v1/invoice-requests",
                            "/v1/settlements/**",
                            "/v1/joint-settlements/**",
                            "/v1/accounts/**",
                            "/v1/transfers/**",
                            "/v1/cash-refunds/**",
                            "/v1/daily-overviews/**",
                            "/v1/programmes/**",
                            "/v1/allowances",
                            "/v1/card-lookups",
                            "/v1/campaigns/**",
                            "/v1/coupons/**",
                            "/v1/coupon-lookups",
                            "/v1/order-tariff/**",
                            "/v1/payment-methods/**",
                            "/v1/erasures/**",
                            "/v1/residents/*/export",
                            "/v1/residents/*/erasure-preview",
                            "/v1/recipient-readings/**",
                            "/v1/refund-claims/**")
                    .except("/v1/orders/*/recipient"),
            route("catalogue", STORES, "/v1/products", "/v1/product-photos/*", "/v1/sellers", "/v1/sellers/*")
                    .only(GET, HEAD),
            route("cart-plans", STORES, "/v1/cart-plans"),
            // These wait for providers, or read every store. The printer's paths must precede those of store-service.
            route("alerts", WEBHOOKS, "/v1/test-alerts", "/v1/unreachable-parties", "/v1/stores/*/printer/**")
                    .slow(),
            route("item-import", STORES, "/v1/stores/*/imports").upload(Limits::bulk),
            route("item-import-trial", STORES, "/v1/stores/*/import-trials").upload(Limits::bulk),
            route(
                            "chain-import",
                            STORES,
                            "/v1/chains/*/imports",
                            "/v1/chains/*/import-trials",
                            "/v1/chains/*/store-imports")
                    .upload(Limits::bulk),
            route("chain-hours", STORES, "/v1/chains/*/hours-changes").slow(),
            route("round-ready", STORES, "/v1/stores/*/rounds/*/ready").slow(),
            route("store-offer-stream", STORES, "/v1/stores/*/offers/**").eventStream(),
            route("store-offers", STORES, "/v1/stores/*/offers").only(GET).slow(),
            route(
                    "stores",
                    STORES,
                    "/v1/stores/**",
                    "/v1/assortment",
                    "/v1/time-slots",
                    "/v1/holiday-orders",
                    "/v1/delivery-hours",
                    "/v1/chains/*/import-progress",
                    "/v1/trusted-chains/**",
                    "/v1/restricted-categories/**",
                    "/v1/offers/**",
                    "/v1/routings/**",
                    "/v1/unmet-demand/**"),
            route("courier-import", DISPATCH, "/v1/courier-imports").upload(Limits::bulk),
            route("photo-upload", DISPATCH, "/v1/deliveries/*/photos").upload(Limits::photo),
            route("shared-photo-upload", DISPATCH, "/v1/photos").upload(Limits::photo),
            route("photo-links", DISPATCH, "/v1/deliveries/*/photos/*/content", "/v1/photos/*/content")
                    .only(GET, HEAD),
            route("courier-offers", DISPATCH, "/v1/courier-offers", "/v1/couriers/*/next-task")
                    .only(GET)
                    .slow(),
            route(
                    "dispatch",
                    DISPATCH,
                    "/v1/couriers/**",
                    "/v1/courier-offers/**",
                    "/v1/deliveries/**",
                    "/v1/photos/**",
                    "/v1/incidents/**",
                    "/v1/courier-tariff/**",
                    "/v1/supply/**"),
            paymentNotices(ORDERS),
            paymentNotices(BOOKINGS),
            paymentNotices(RECYCLING),
            operatorApi(IDENTITY),
            operatorApi(ORDERS),
            operatorApi(STORES),
            operatorApi(DISPATCH),
            operatorApi(WEBHOOKS),
            operatorApi(BOOKINGS),
            operatorApi(RECYCLING),
            operatorApi(CITY),
            route("device-readings", RECYCLING, "/v1/devices/*/readings").upload(Limits::readings),
            // A sensor network's server sends no token. recycling-service checks the network's secret instead.
            route("sensor-uplinks", RECYCLING, "/v1/sensor-networks/*/uplinks").checkedByService(),
            route("route-plans", RECYCLING, "/v1/route-plans").slow(),
            // These move or cancel all pickups of some days.
            route("pickup-closures", RECYCLING, "/v1/pickup-slots/cancel", "/v1/pickup-holidays")
                    .only(POST, PUT)
                    .slow(),
            route(
                    "recycling",
                    RECYCLING,
                    "/v1/recycling-points/**",
                    "/v1/bins/**",
                    "/v1/materials/**",
                    "/v1/devices/**",
                    "/v1/alarms/**",
                    "/v1/refused-telemetry/**",
                    "/v1/sensor-networks/**",
                    "/v1/drop-offs/**",
                    "/v1/city-figures",
                    "/v1/custody-entries",
                    "/v1/collection-jobs/**",
                    "/v1/collection-day/**",
                    "/v1/crews/**",
                    "/v1/plants/**",
                    "/v1/recycling-services",
                    "/v1/stops/**",
                    "/v1/pickup-items/**",
                    "/v1/pickup-slots/**",
                    "/v1/pickup-holidays",
                    "/v1/holiday-pickups",
                    "/v1/pickup-quotes",
                    "/v1/pickups/**",
                    "/v1/recycling-accounts/**",
                    "/v1/recycling-transfers/**",
                    "/v1/weigh-ins/**",
                    "/v1/residents/*/credit/**",
                    "/v1/material-prices/**"),
            route("open-data", RECYCLING, "/v1/open-data/**"),
            route("event-feed", WEBHOOKS, "/v1/events").only(GET).slow(),
            route(
                    "webhooks",
                    WEBHOOKS,
                    "/v1/events/**",
                    "/v1/event-types/**",
                    "/v1/alert-channels",
                    "/v1/announcements/**",
                    "/v1/public-announcements",
                    "/v1/announcement-opt-outs",
                    "/v1/me/announcements",
                    "/v1/me/notification-preferences",
                    "/v1/me/push-subscriptions/**",
                    "/v1/webhook-endpoints/**",
                    "/v1/connection-reviews/**",
                    "/v1/webhook-deliveries/**"),
            route("recycling-import", RECYCLING, "/v1/recycling-imports/*").upload(Limits::bulk),
            route("facility-import", BOOKINGS, "/v1/facilities/*/imports/*").upload(Limits::bulk),
            // A lock provider can take longer to open a door than an ordinary request may.
            route("door-openings", BOOKINGS, "/v1/bookings/*/open", "/v1/cell-holds/*/open")
                    .slow(),
            route(
                    "bookings",
                    BOOKINGS,
                    "/v1/facilities/**",
                    "/v1/facility-accounts/**",
                    "/v1/facility-transfers/**",
                    "/v1/resources/**",
                    "/v1/resource-photos/*",
                    "/v1/units/**",
                    "/v1/bookings/**",
                    "/v1/booking-series/**",
                    "/v1/booking-lookups",
                    "/v1/borrower-links/**",
                    "/v1/holiday-bookings",
                    "/v1/booking-services",
                    "/v1/waiting-list/**",
                    "/v1/calendars/**",
                    "/v1/cells/**",
                    "/v1/cell-holds/**",
                    "/v1/parcels/**"),
            route("markets", BOOKINGS, "/v1/markets"),
            // Calendar apps send no token, so the secret in a feed's URL grants access.
            route("calendar-feeds", BOOKINGS, "/v1/calendar-feeds/*"),
            route("outlet-import", CITY, "/v1/outlet-imports").upload(Limits::bulk),
            route("population-import", CITY, "/v1/population-imports").upload(Limits::bulk),
            route("population-estimate", CITY, "/v1/population-estimates").upload(Limits::bulk),
            route("space-import", CITY, "/v1/space-imports").upload(Limits::bulk),
            route("holiday-import", CITY, "/v1/holiday-import-trials").upload(Limits::photo),
            route("address-import", CITY, "/v1/address-imports").upload(Limits::bulk),
            // These walk from every home, or read the whole map.
            route("city-studies", CITY, "/v1/site-studies", "/v1/gap-summary", "/v1/map-outlets")
                    .slow(),
            // Guests choose an address before they log in.
            route("address-search", CITY, "/v1/place-searches", "/v1/place-lookups"),
            // Outlets, circles, projects and wishes can be read without a token.
            route(
                            "city-for-everybody",
                            CITY,
                            "/v1/outlets/**",
                            "/v1/rulebook",
                            "/v1/reach",
                            "/v1/walks",
                            "/v1/projects/**",
                            "/v1/wishes",
                            "/v1/circles/**")
                    .only(GET, HEAD),
            route(
                    "city",
                    CITY,
                    "/v1/outlets/**",
                    "/v1/outlet-imports/**",
                    "/v1/holidays",
                    "/v1/rulebook",
                    "/v1/spaces/**",
                    "/v1/address-list",
                    "/v1/coverage",
                    "/v1/coverage-history",
                    "/v1/gaps",
                    "/v1/population",
                    "/v1/homes",
                    "/v1/site-studies/**",
                    "/v1/projects/**",
                    "/v1/wishes/**",
                    "/v1/surveys/**",
                    "/v1/circles/**"));

    private PlatformRoutes() {}

    /// Payment providers send their notifications without a token. The receiving service verifies the signature
    /// instead.
    private static RouteSpec paymentNotices(String service) {
        return route("payment-notices-" + service, service, "/v1/services/" + service + "/payment-notices/*")
                .checkedByService();
    }

    /// The operator API that every service has, at a path with the service's name.
    private static RouteSpec operatorApi(String service) {
        return route("operate-" + service, service, "/v1/services/" + service + "/**");
    }
}
