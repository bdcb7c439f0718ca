package io.yike.store;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.yike.store.ranking.CourierArrivals;
import io.yike.store.ranking.Ranking;
import io.yike.travel.Mode;
import io.yike.travel.TravelTimes;
import io.yike.travel.engine.EngineUrls;
import io.yike.travel.engine.RoutingEngine;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Creates the ranking with its sources of courier arrival times and travel times.
@Configuration(proxyBeanMethods = false)
class RankingConfiguration {

    @Bean
    Ranking ranking(CourierArrivals couriers, TravelTimes travelTimes, StoreSettings settings) {
        return new Ranking(couriers, travelTimes, settings.handOverTime());
    }

    @Bean
    @ConditionalOnMissingBean
    TravelTimes travelTimes(
            @Value("${yike.routing-engine.kind}") String kind,
            @Value("${yike.routing-engine.url}") String url,
            @Value("${yike.routing-engine.walking-url}") String walkingUrl,
            @Value("${yike.routing-engine.driving-url}") String drivingUrl,
            @Value("${yike.routing-engine.streets}") String streets,
            CircuitBreakerRegistry breakers) {
        var urls = new EngineUrls(url, walkingUrl, drivingUrl);
        return RoutingEngine.configured(kind, urls, streets, Set.of(Mode.RIDING, Mode.WALKING), breakers);
    }
}
