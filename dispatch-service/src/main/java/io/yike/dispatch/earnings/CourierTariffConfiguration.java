package io.yike.dispatch.earnings;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.DispatchSettings.Pay;
import io.yike.kit.id.Ids;
import io.yike.kit.loop.Activity;
import io.yike.payments.tariff.EditableTariff;
import io.yike.payments.tariff.TariffChanges;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

@Configuration(proxyBeanMethods = false)
class CourierTariffConfiguration {

    @Bean
    EditableTariff<Pay> courierTariff(
            DispatchSettings settings, JdbcClient jdbc, Ids ids, Clock clock, Activity activity) {
        return new EditableTariff<>(
                new EditableTariff.Settings<>("yike.dispatch.pay", settings.currency(), settings.pay()),
                new TariffChanges<>(jdbc, Pay.class),
                ids,
                clock,
                activity);
    }
}
