package io.yike.recycling.collecting.adapter;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.CreateCollectionJobs;
import io.yike.recycling.collecting.PlanRoutes;
import io.yike.recycling.telemetry.Alarms;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/// Periodically finds silent sensors, creates jobs for bins and booked pickups, and plans them. Planning is a separate
/// job, so that the rest goes on during a long search, and while planning pauses after a crash.
@Configuration(proxyBeanMethods = false)
class CollectingJobs {

    private volatile boolean isStopping;

    @Bean
    Recurring createCollectionJobsJob(CreateCollectionJobs createJobs, Alarms alarms, RecyclingSettings settings) {
        return Deadlines.every(settings.collecting().every(), "create-collection-jobs", now -> {
                    if (settings.alarms().silentSensors()) {
                        alarms.updateSilent(now, settings.telemetry().staleAfter());
                    }
                    createJobs.run();
                })
                .onlyAfterChanges();
    }

    @Bean
    Recurring planRoutesJob(PlanRoutes planRoutes, RecyclingSettings settings) {
        return Deadlines.every(
                        settings.collecting().every(), "plan-routes", _ -> planRoutes.planIfNeeded(() -> isStopping))
                .onlyAfterChanges();
    }

    @EventListener(ContextClosedEvent.class)
    void endSearch() {
        isStopping = true;
    }
}
