package io.yike.order.tariff;

import io.yike.kit.id.Ids;
import io.yike.kit.loop.Activity;
import io.yike.order.OrderSettings;
import io.yike.order.OrderSettings.Terms;
import io.yike.order.quoting.BuyerTerms;
import io.yike.payments.tariff.EditableTariff;
import io.yike.payments.tariff.TariffChanges;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

@Configuration(proxyBeanMethods = false)
class TariffConfiguration {

    @Bean
    EditableTariff<Terms> orderTariff(
            OrderSettings settings, JdbcClient jdbc, Ids ids, Clock clock, Activity activity) {
        return new EditableTariff<>(
                new EditableTariff.Settings<>("yike.order.terms", settings.currency(), settings.terms()),
                new TariffChanges<>(jdbc, Terms.class),
                ids,
                clock,
                activity);
    }

    @Bean
    BuyerTerms buyerTerms(OrderSettings settings, EditableTariff<Terms> orderTariff) {
        return new BuyerTerms(settings, orderTariff::terms);
    }
}
