package io.yike.recycling.credit.adapter;

import io.yike.contracts.event.CreditAsked;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.payments.Money;
import io.yike.recycling.credit.PayWithCredit;
import io.yike.recycling.credit.domain.CreditStep;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// order-service asks for a resident's credit.
@Configuration(proxyBeanMethods = false)
class CreditMessages {

    @Bean
    EventHandler<CreditAsked> creditAsked(PayWithCredit payWithCredit) {
        return EventHandler.of(CreditAsked.TYPE, CreditAsked.class, CreditAsked::orderId, event -> {
            CreditAsked asked = event.data();
            CreditStep step = new CreditStep(
                    asked.stepId(),
                    asked.orderId(),
                    asked.residentId(),
                    CreditStep.Kind.valueOf(asked.step().name()),
                    new Money(asked.amount().amount(), asked.amount().currency()));
            return payWithCredit.take(step)
                    ? EventOutcome.applied()
                    : EventOutcome.ignored("the step was already processed");
        });
    }
}
