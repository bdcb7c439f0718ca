package io.yike.dispatch.forgetting;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class Housekeeping {

    private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

    @Bean
    Recurring forgetFormerCouriers(ForgetCouriers forgetCouriers) {
        return Deadlines.every(
                Duration.ofHours(1),
                "forget-former-couriers",
                _ -> log.info("Erased the personal data of {} former couriers", forgetCouriers.forget()));
    }

    @Bean
    Recurring forgetOldDoors(ForgetDoors forgetDoors) {
        return Deadlines.every(
                Duration.ofHours(1),
                "forget-old-doors",
                _ -> log.info("Erased the drop-off locations of {} deliveries", forgetDoors.forget()));
    }
}
