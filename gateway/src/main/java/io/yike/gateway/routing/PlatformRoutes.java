package io.yike.gateway.routing;

import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.HEAD;
import static org.springframework.http.HttpMethod.POST;

import io.yike.gateway.GatewayProperties;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.BooleanSpec;
import org.springframework.cloud.gateway.route.builder.Buildable;
import org.springframework.cloud.gateway.route.builder.PredicateSpec;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.support.RouteMetadataUtils;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.unit.DataSize;

/// All public routes; the first match wins. Any other path returns 404, including the operations between services
/// (`POST /v1/serviceability`, `GET /v1/orders/{id}/recipient`, `GET /v1/residents/{id}/record`).
@Configuration(proxyBeanMethods = false)
class PlatformRoutes {

    private static final String ORDERS = "order-service";
    private static final String STORES = "store-service";
    private static final String DISPATCH = "dispatch-service";
    private static final String IDENTITY = "identity-service";
    private static final String WEBHOOKS = "webhook-service";
    private static final String RECYCLING = "recycling-service";
    private static final String BOOKINGS = "booking-service";
    private static final String CITY = "city-service";

    private static final String EVENT_STREAM = ".*text/event-stream.*";

    private final TokenRequired tokenRequired = new TokenRequired(new PublicOperations());
    private final RateLimit rateLimit;
    private final OrderShedding shedding;
    private final Instances instances;
    private final LoadBalancerClientFactory balancers;
    private final GatewayProperties.Limits limits;

    PlatformRoutes(
            RateLimit rateLimit,
            OrderShedding shedding,
            Instances instances,
            LoadBalancerClientFactory balancers,
            GatewayProperties properties) {
        this.rateLimit = rateLimit;
        this.shedding = shedding;
        this.instances = instances;
        this.balancers = balancers;
        this.limits = properties.limits();
    }

    private enum Access {
        /// The caller has other credentials than a token, such as a password or a signature.
        CHECKED_BY_SERVICE,

        /// A token is required, except for the [PublicOperations].
        BY_RULES
    }

    /// The definition of one route.
    ///
    /// @param time the timeout until the response begins; the body has no timeout
    /// @param breaker the circuit breaker's name; routes share one only if they fail together. Null for streams,
    ///     which would hold the trial calls of a half-open breaker for hours
    private record RouteSpec(
            String id,
            String service,
            Access access,
            DataSize body,
            Duration time,
            @Nullable String breaker,
            Function<PredicateSpec, BooleanSpec> matches) {}

    @Bean
    RouteLocator routes(RouteLocatorBuilder builder) {
        RouteLocatorBuilder.Builder routes = builder.routes();
        add(
                routes,
                plain(
                        "sign-in",
                        IDENTITY,
                        Access.CHECKED_BY_SERVICE,
                        paths(
                                "/oauth2/**",
                                "/.well-known/**",
                                "/login/**",
                                "/logout",
                                "/userinfo",
                                "/connect/logout",
                                "/v1/codes",
                                "/v1/sign-ups",
                                "/v1/password-resets")));
        add(
                routes,
                new RouteSpec(
                        "logo-and-legal-documents",
                        IDENTITY,
                        Access.BY_RULES,
                        limits.photo(),
                        limits.time(),
                        "identity",
                        paths("/v1/branding/logo", "/v1/legal-documents", "/v1/language-files/**")));
        // A test SMS waits for the carrier's delivery report.
        add(
                routes,
                new RouteSpec(
                        "test-message",
                        IDENTITY,
                        Access.BY_RULES,
                        limits.body(),
                        limits.waitingTime(),
                        "test-message",
                        paths("/v1/message-channels/test")));
        add(
                routes,
                plain(
                        "identity",
                        IDENTITY,
                        Access.BY_RULES,
                        paths(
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
                                "/v1/mandates/**")));

        add(
                routes,
                plain(
                        "public-ratings",
                        ORDERS,
                        Access.BY_RULES,
                        predicate -> predicate
                                .path(
                                        "/v1/ratings",
                                        "/v1/delivery-fee",
                                        "/v1/rounds",
                                        "/v1/rounds/*",
                                        "/v1/campaigns",
                                        "/v1/campaigns/*")
                                .and()
                                .method(GET, HEAD)));
        add(routes, stream("order-events", ORDERS, "/v1/orders/*/events"));
        add(routes, upload("member-import", ORDERS, "/v1/programmes/*/member-imports", limits.bulk()));
        // The export needs the longer timeout, because it calls every other service before its response begins.
        add(routes, longPoll("resident-export", ORDERS, "/v1/residents/*/export"));
        add(
                routes,
                plain(
                        "orders",
                        ORDERS,
                        Access.BY_RULES,
                        predicate -> predicate
                                .path(
                                        "/v1/quotes/**",
                                        "/v1/orders/**",
                                        "/v1/order-lookups",
                                        "/v1/pickup-code-lookups",
                                        "/v1/tracking-lookups",
                                        "/v1/ratings/**",
                                        "/v1/rounds/**",
                                        "/v1/invoice-requests",
                                        "/v1/settlements/**",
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
                                .and()
                                .not(internal -> internal.path("/v1/orders/*/recipient"))));

        add(
                routes,
                plain(
                        "catalogue",
                        STORES,
                        Access.BY_RULES,
                        predicate -> predicate
                                .path("/v1/products", "/v1/product-photos/*", "/v1/sellers", "/v1/sellers/*")
                                .and()
                                .method(GET, HEAD)));
        add(routes, plain("cart-plans", STORES, Access.BY_RULES, predicate -> predicate.path("/v1/cart-plans")));
        add(routes, upload("item-import", STORES, "/v1/stores/*/imports", limits.bulk()));
        add(routes, upload("item-import-trial", STORES, "/v1/stores/*/import-trials", limits.bulk()));
        add(routes, stream("store-offer-stream", STORES, "/v1/stores/*/offers/**"));
        add(routes, longPoll("store-offers", STORES, "/v1/stores/*/offers"));
        add(
                routes,
                plain(
                        "stores",
                        STORES,
                        Access.BY_RULES,
                        paths(
                                "/v1/stores/**",
                                "/v1/assortment",
                                "/v1/time-slots",
                                "/v1/holiday-orders",
                                "/v1/delivery-hours",
                                "/v1/trusted-chains/**",
                                "/v1/restricted-categories/**",
                                "/v1/offers/**",
                                "/v1/routings/**",
                                "/v1/unmet-demand/**")));

        add(routes, upload("photo-upload", DISPATCH, "/v1/deliveries/*/photos", limits.photo()));
        add(routes, upload("shared-photo-upload", DISPATCH, "/v1/photos", limits.photo()));
        add(
                routes,
                plain(
                        "photo-links",
                        DISPATCH,
                        Access.BY_RULES,
                        predicate -> predicate
                                .path("/v1/deliveries/*/photos/*/content", "/v1/photos/*/content")
                                .and()
                                .method(GET, HEAD)));
        add(routes, longPoll("courier-offers", DISPATCH, "/v1/courier-offers", "/v1/couriers/*/next-task"));
        add(
                routes,
                plain(
                        "dispatch",
                        DISPATCH,
                        Access.BY_RULES,
                        paths(
                                "/v1/couriers/**",
                                "/v1/courier-offers/**",
                                "/v1/deliveries/**",
                                "/v1/photos/**",
                                "/v1/incidents/**",
                                "/v1/courier-tariff/**",
                                "/v1/supply/**")));

        // Payment providers send their notifications without a token. The receiving service verifies the
        // signature instead.
        for (String service : List.of(ORDERS, BOOKINGS, RECYCLING)) {
            add(
                    routes,
                    plain(
                            "payment-notices-" + service,
                            service,
                            Access.CHECKED_BY_SERVICE,
                            paths("/v1/services/" + service + "/payment-notices/*")));
        }
        // Routes to the operator API that every service has, at a path with the service's name.
        for (String service : List.of(IDENTITY, ORDERS, STORES, DISPATCH, WEBHOOKS, BOOKINGS, RECYCLING, CITY)) {
            add(
                    routes,
                    plain("operate-" + service, service, Access.BY_RULES, paths("/v1/services/" + service + "/**")));
        }

        add(routes, upload("device-readings", RECYCLING, "/v1/devices/*/readings", limits.readings()));
        // A sensor network's server sends no token. recycling-service checks the network's secret instead.
        add(
                routes,
                plain("sensor-uplinks", RECYCLING, Access.CHECKED_BY_SERVICE, paths("/v1/sensor-networks/*/uplinks")));
        add(
                routes,
                plain(
                        "recycling",
                        RECYCLING,
                        Access.BY_RULES,
                        paths(
                                "/v1/recycling-points/**",
                                "/v1/devices/**",
                                "/v1/alarms/**",
                                "/v1/refused-telemetry/**",
                                "/v1/sensor-networks/**",
                                "/v1/drop-offs/**",
                                "/v1/city-figures",
                                "/v1/custody-entries",
                                "/v1/collection-jobs/**",
                                "/v1/crews/**",
                                "/v1/plants/**",
                                "/v1/route-plans",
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
                                "/v1/material-prices/**")));

        add(routes, plain("open-data", RECYCLING, Access.BY_RULES, paths("/v1/open-data/**")));

        add(routes, longPoll("event-feed", WEBHOOKS, "/v1/events"));
        add(
                routes,
                plain(
                        "webhooks",
                        WEBHOOKS,
                        Access.BY_RULES,
                        paths(
                                "/v1/events/**",
                                "/v1/event-types/**",
                                "/v1/announcements/**",
                                "/v1/public-announcements",
                                "/v1/announcement-opt-outs",
                                "/v1/me/announcements",
                                "/v1/me/notification-preferences",
                                "/v1/me/push-subscriptions/**",
                                "/v1/webhook-endpoints/**",
                                "/v1/webhook-deliveries/**")));
        // A lock provider can take longer to open a door than an ordinary request may.
        add(
                routes,
                new RouteSpec(
                        "door-openings",
                        BOOKINGS,
                        Access.BY_RULES,
                        limits.body(),
                        limits.waitingTime(),
                        "door-openings",
                        paths("/v1/bookings/*/open", "/v1/cell-holds/*/open")));
        add(
                routes,
                plain(
                        "bookings",
                        BOOKINGS,
                        Access.BY_RULES,
                        paths(
                                "/v1/facilities/**",
                                "/v1/facility-accounts/**",
                                "/v1/facility-transfers/**",
                                "/v1/resources/**",
                                "/v1/resource-photos/*",
                                "/v1/units/**",
                                "/v1/bookings/**",
                                "/v1/booking-series/**",
                                "/v1/booking-lookups",
                                "/v1/holiday-bookings",
                                "/v1/booking-services",
                                "/v1/waiting-list/**",
                                "/v1/calendars/**",
                                "/v1/cells/**",
                                "/v1/cell-holds/**",
                                "/v1/parcels/**")));
        add(routes, plain("markets", BOOKINGS, Access.BY_RULES, paths("/v1/markets")));
        // Calendar apps send no token, so the secret in a feed's URL grants access.
        add(routes, plain("calendar-feeds", BOOKINGS, Access.BY_RULES, paths("/v1/calendar-feeds/*")));

        add(routes, upload("outlet-import", CITY, "/v1/outlet-imports", limits.bulk()));
        add(routes, upload("population-import", CITY, "/v1/population-imports", limits.bulk()));
        add(routes, upload("space-import", CITY, "/v1/space-imports", limits.bulk()));
        add(routes, upload("holiday-import", CITY, "/v1/holiday-import-trials", limits.photo()));
        add(routes, upload("address-import", CITY, "/v1/address-imports", limits.bulk()));
        // Guests choose an address before they log in.
        add(routes, plain("address-search", CITY, Access.BY_RULES, paths("/v1/place-searches", "/v1/place-lookups")));
        // Outlets, circles, projects and wishes can be read without a token.
        add(
                routes,
                plain(
                        "city-for-everybody",
                        CITY,
                        Access.BY_RULES,
                        predicate -> predicate
                                .path(
                                        "/v1/outlets/**",
                                        "/v1/rulebook",
                                        "/v1/reach",
                                        "/v1/walks",
                                        "/v1/projects/**",
                                        "/v1/wishes",
                                        "/v1/circles/**")
                                .and()
                                .method(GET, HEAD)));
        add(
                routes,
                plain(
                        "city",
                        CITY,
                        Access.BY_RULES,
                        paths(
                                "/v1/outlets/**",
                                "/v1/outlet-imports/**",
                                "/v1/map-outlets",
                                "/v1/holidays",
                                "/v1/rulebook",
                                "/v1/spaces/**",
                                "/v1/address-list",
                                "/v1/coverage",
                                "/v1/coverage-history",
                                "/v1/gaps",
                                "/v1/site-studies/**",
                                "/v1/projects/**",
                                "/v1/wishes/**",
                                "/v1/surveys/**",
                                "/v1/circles/**")));
        return routes.build();
    }

    private static Function<PredicateSpec, BooleanSpec> paths(String... patterns) {
        return predicate -> predicate.path(patterns);
    }

    private RouteSpec plain(String id, String service, Access access, Function<PredicateSpec, BooleanSpec> matches) {
        return new RouteSpec(id, service, access, limits.body(), limits.time(), service, matches);
    }

    /// A route for server-sent events, which pass unbuffered and without a time limit.
    private RouteSpec stream(String id, String service, String path) {
        return new RouteSpec(
                id,
                service,
                Access.BY_RULES,
                limits.body(),
                limits.time(),
                null,
                predicate -> predicate.path(path).and().method(GET).and().header("Accept", EVENT_STREAM));
    }

    /// A route for long polls. It has its own circuit breaker, because its requests would hold the trial calls for
    /// long.
    private RouteSpec longPoll(String id, String service, String... paths) {
        return new RouteSpec(
                id,
                service,
                Access.BY_RULES,
                limits.body(),
                limits.waitingTime(),
                id,
                predicate -> predicate.path(paths).and().method(GET));
    }

    private RouteSpec upload(String id, String service, String path, DataSize body) {
        return new RouteSpec(
                id,
                service,
                Access.BY_RULES,
                body,
                limits.uploadTime(),
                id,
                predicate -> predicate.path(path).and().method(POST));
    }

    private void add(RouteLocatorBuilder.Builder routes, RouteSpec spec) {
        routes.route(spec.id(), predicate -> route(spec, predicate));
    }

    private Buildable<Route> route(RouteSpec spec, PredicateSpec predicate) {
        return spec.matches()
                .apply(predicate)
                .filters(filters -> {
                    filters.filter(rateLimit);
                    if (spec.access() == Access.BY_RULES) {
                        filters.filter(tokenRequired);
                    }
                    if (spec.service().equals(ORDERS)) {
                        filters.filter(shedding.counting());
                    }
                    String name = spec.breaker();
                    if (name != null) {
                        filters.circuitBreaker(breaker -> breaker.setName(name));
                    }
                    return filters.filter(
                            new Attempts(spec.service(), balancers, instances, isBodyBuffered(spec.body())));
                })
                .metadata(BodyLimit.BYTES, spec.body().toBytes())
                .metadata(BodyLimit.IS_BUFFERED, isBodyBuffered(spec.body()))
                .metadata(
                        RouteMetadataUtils.RESPONSE_TIMEOUT_ATTR,
                        Math.toIntExact(spec.time().toMillis()))
                .uri("lb://" + spec.service());
    }

    /// Whether a route with this body limit buffers bodies for a retry. Routes that accept large bodies do not.
    private boolean isBodyBuffered(DataSize body) {
        return body.compareTo(limits.body()) <= 0;
    }
}
