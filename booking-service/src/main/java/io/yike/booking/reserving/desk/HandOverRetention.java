package io.yike.booking.reserving.desk;

import io.yike.booking.BookingSettings;
import io.yike.booking.reserving.Claims;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class HandOverRetention {

    /// Deletes the notes and photos of hand-overs after their retention period, when disputes are no longer expected.
    @Bean
    Recurring deleteOldHandOverNotes(Claims claims, BookingSettings settings) {
        return Deadlines.every(
                Duration.ofHours(1),
                "forget-old-hand-overs",
                now -> claims.deleteNotes(now.minus(settings.keepsHandOvers())));
    }
}
