package io.yike.recycling;

import io.yike.kit.attention.AttentionQuery;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What this service contributes to the operators' digest.
@Configuration(proxyBeanMethods = false)
class AttentionQueries {

    @Bean
    AttentionQuery openAlarms() {
        return new AttentionQuery("alarm", """
                SELECT raised_at AS since FROM alarm WHERE cleared_at IS NULL
                UNION ALL SELECT raised_at FROM stuck_alarm WHERE cleared_at IS NULL
                """);
    }

    @Bean
    AttentionQuery heldWeighIns() {
        return new AttentionQuery("weigh_in_held", """
                SELECT recorded_at AS since FROM weigh_in WHERE state = 'held'
                """);
    }

    @Bean
    AttentionQuery unplannedJobs() {
        return new AttentionQuery("job_unplanned", """
                SELECT raised_at AS since FROM recycling_job
                WHERE state = 'open' AND unplanned <> 'awaits_unloading' AND raised_at < :now - interval '1 hour'
                """);
    }
}
