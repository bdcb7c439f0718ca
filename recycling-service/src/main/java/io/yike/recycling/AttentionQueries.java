package io.yike.recycling;

import io.yike.kit.attention.AttentionQuery;
import io.yike.recycling.collecting.BinProblems;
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
    AttentionQuery openBinProblems() {
        return new AttentionQuery("bin_problem", "SELECT finished_at AS since FROM (" + BinProblems.OPEN + ") AS open");
    }

    @Bean
    AttentionQuery crewsOffRoad() {
        return new AttentionQuery("crew_off_road", """
                SELECT ended_at AS since FROM crew_shift
                WHERE suspended_for IS NOT NULL AND ended_at > :now - interval '12 hours'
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
                WHERE state = 'open' AND unplanned <> 'awaits_unloading'
                    AND (pickup_id IS NOT NULL OR raised_at < :now - interval '1 hour')
                """);
    }
}
