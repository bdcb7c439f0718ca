package io.yike.identity.invitation.adapter;

import io.yike.identity.invitation.Invitations;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class InvitationHousekeeping {

    @Bean
    Recurring purgeInvitations(Invitations invitations) {
        return Deadlines.every(Duration.ofHours(1), "purge-invitations", _ -> invitations.purge());
    }
}
