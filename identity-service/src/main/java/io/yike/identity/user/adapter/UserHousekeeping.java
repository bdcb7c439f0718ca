package io.yike.identity.user.adapter;

import io.yike.identity.user.ForgetUser;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class UserHousekeeping {

    private static final Logger log = LoggerFactory.getLogger(UserHousekeeping.class);

    @Bean
    Recurring forgetDisabledUsers(ForgetUser forgetUser) {
        return Deadlines.every(
                Duration.ofHours(1),
                "forget-disabled-users",
                _ -> log.info("Erased {} disabled users", forgetUser.forgetDisabled()));
    }
}
