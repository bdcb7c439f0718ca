package io.yike.identity.application.adapter;

import io.yike.identity.application.Applications;
import io.yike.identity.application.ConfirmApplication;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ApplicationHousekeeping {

    @Bean
    Recurring resumeConfirmations(ConfirmApplication confirmApplication) {
        return Deadlines.every(Duration.ofMinutes(1), "resume-confirmations", _ -> confirmApplication.resumeAll());
    }

    @Bean
    Recurring purgeApplications(Applications applications) {
        return Deadlines.every(Duration.ofHours(1), "purge-applications", _ -> applications.purge());
    }
}
