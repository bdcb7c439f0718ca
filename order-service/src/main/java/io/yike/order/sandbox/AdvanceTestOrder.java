package io.yike.order.sandbox;

import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.event.Event;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.order.SandboxSettings;
import io.yike.order.ordering.ChangeOrder;
import io.yike.order.ordering.OrderDeadline;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.TestEvents;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.TestRun;
import io.yike.order.paying.Payments;
import io.yike.order.paying.domain.Payment;
import io.yike.order.sandbox.SandboxSimulator.Act;
import io.yike.order.sandbox.SandboxSimulator.Fact;
import io.yike.payments.PaymentState;
import io.yike.payments.steps.TakePaymentStep;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/// Lets a test order go on. What its shop and courier do is handed to the same handlers that take in what store-service
/// and dispatch-service tell of real orders, and told outside like that.
@Component
public class AdvanceTestOrder implements DeadlineHandler {

    private final Orders orders;
    private final ChangeOrder changeOrder;
    private final Payments payments;
    private final TakePaymentStep<Payment> takePaymentStep;
    private final ObjectProvider<EventHandler<?>> handlers;
    private final Outbox outbox;
    private final Deadlines deadlines;
    private final SandboxSettings settings;
    private final Ids ids;
    private final Clock clock;

    AdvanceTestOrder(
            Orders orders,
            ChangeOrder changeOrder,
            Payments payments,
            TakePaymentStep<Payment> takePaymentStep,
            ObjectProvider<EventHandler<?>> handlers,
            Outbox outbox,
            Deadlines deadlines,
            SandboxSettings settings,
            Ids ids,
            Clock clock) {
        this.orders = orders;
        this.changeOrder = changeOrder;
        this.payments = payments;
        this.takePaymentStep = takePaymentStep;
        this.handlers = handlers;
        this.outbox = outbox;
        this.deadlines = deadlines;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public String kind() {
        return OrderDeadline.TEST_STEP.kind();
    }

    /// It goes on by itself.
    @Override
    public void on(String id, Instant now) {
        Order order = orders.findLocked(UUID.fromString(id)).orElseThrow();
        TestRun run = order.agreement().testRun();
        if (run != null && !run.paused() && goOn(order, now)) {
            deadlines.set(kind(), id, now.plus(settings.every()));
        }
    }

    /// An authorisation that is under way is answered now. Not to be called in a transaction.
    public void answerPayment(UUID orderId) {
        Payment payment = payments.of(List.of(orderId)).get(orderId);
        if (payment != null && payment.state() instanceof PaymentState.Pending) {
            takePaymentStep.take(payment);
        }
    }

    /// One step, if there is one. Runs in the caller's transaction.
    public void step(UUID orderId) {
        goOn(orders.findLocked(orderId).orElseThrow(), clock.instant());
    }

    /// Step after step until the order is there, or has ended. Runs in the caller's transaction.
    public void advance(UUID orderId, Predicate<Order> isThere) {
        Order order = orders.findLocked(orderId).orElseThrow();
        while (!isThere.test(order) && goOn(order, clock.instant())) {
            order = orders.find(orderId).orElseThrow();
        }
    }

    /// Lets one thing happen.
    ///
    /// @return false if there was nothing to do
    private boolean goOn(Order order, Instant now) {
        switch (new SandboxSimulator(order, now, ids::next).next()) {
            case Act.Tell(List<Fact> facts) -> facts.forEach(fact -> tell(order, fact, now));
            case Act.Fetch(UUID storeId) ->
                changeOrder.change(order.id(), ready -> ready.collect(Actor.store(storeId), now));
            case Act.LeaveThere _ -> changeOrder.change(order.id(), ready -> ready.giveUpOnResident(now));
            case Act.Rest _ -> {
                return false;
            }
        }
        return true;
    }

    private void tell(Order order, Fact fact, Instant now) {
        outbox.append(TestEvents.wrap(
                order.id(),
                fact.source(),
                new OutgoingEvent(fact.type(), fact.subject().toString(), fact.sequence(), fact.data())));
        EventOutcome outcome = handler(fact.type())
                .on(new Event<>(
                        ids.next(),
                        fact.type(),
                        fact.source(),
                        fact.subject().toString(),
                        fact.sequence(),
                        now,
                        fact.data()));
        if (!(outcome instanceof EventOutcome.Applied)) {
            throw new IllegalStateException(
                    "Test order " + order.id() + " did not apply event " + fact.type() + ": " + outcome);
        }
    }

    @SuppressWarnings("unchecked") // The data is of the handler's type: both are made from one schema.
    private EventHandler<Object> handler(String type) {
        return (EventHandler<Object>) handlers.stream()
                .filter(handler -> handler.type().equals(type))
                .findFirst()
                .orElseThrow();
    }
}
