package io.yike.gateway.routing;

import io.yike.gateway.GatewayProperties;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.Buildable;
import org.springframework.cloud.gateway.route.builder.PredicateSpec;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.support.RouteMetadataUtils;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.unit.DataSize;

/// Turns the [PlatformRoutes] into routes of Spring Cloud Gateway, with their filters.
@Configuration(proxyBeanMethods = false)
class RouteFilters {

    private final TokenRequired tokenRequired = new TokenRequired(new PublicOperations());
    private final RateLimit rateLimit;
    private final OrderShedding shedding;
    private final Instances instances;
    private final LoadBalancerClientFactory balancers;
    private final GatewayProperties.Limits limits;

    RouteFilters(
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

    @Bean
    RouteLocator routes(RouteLocatorBuilder builder) {
        RouteLocatorBuilder.Builder routes = builder.routes();
        PlatformRoutes.ALL.forEach(spec -> routes.route(spec.id(), predicate -> route(spec, predicate)));
        return routes.build();
    }

    private Buildable<Route> route(RouteSpec spec, PredicateSpec predicate) {
        DataSize body = spec.body().apply(limits);
        return spec.matches()
                .apply(predicate)
                .filters(filters -> {
                    filters.filter(rateLimit);
                    if (spec.needsToken()) {
                        filters.filter(tokenRequired);
                    }
                    if (spec.service().equals(PlatformRoutes.ORDERS)) {
                        filters.filter(shedding.counting());
                    }
                    String name = spec.breaker();
                    if (name != null) {
                        filters.circuitBreaker(breaker -> breaker.setName(name));
                    }
                    return filters.filter(new Attempts(spec.service(), balancers, instances, isBodyBuffered(body)));
                })
                .metadata(BodyLimit.BYTES, body.toBytes())
                .metadata(BodyLimit.IS_BUFFERED, isBodyBuffered(body))
                .metadata(
                        RouteMetadataUtils.RESPONSE_TIMEOUT_ATTR,
                        Math.toIntExact(spec.time().apply(limits).toMillis()))
                .uri("lb://" + spec.service());
    }

    /// Whether a route with this body limit buffers bodies for a retry. Routes that accept large bodies do not.
    private boolean isBodyBuffered(DataSize body) {
        return body.compareTo(limits.body()) <= 0;
    }
}
