package io.yike.order.ordering;

import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Dispensing;
import io.yike.order.ordering.domain.Order;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What happens to an order that has waited too long. Each handler asks the order again: one that has gone on
/// meanwhile ignores it.
@Configuration(proxyBeanMethods = false)
class OrderDeadlines {

    private record Handler(OrderDeadline deadline, BiConsumer<UUID, Instant> end) implements DeadlineHandler {

        @Override
        public String kind() {
            return deadline.kind();
        }

        @Override
        public void on(String id, Instant now) {
            end.accept(UUID.fromString(id), now);
        }
    }

    private static DeadlineHandler changing(
            ChangeOrder changeOrder, OrderDeadline deadline, BiFunction<Order, Instant, Decision> trigger) {
        return new Handler(deadline, (id, now) -> changeOrder.change(id, order -> trigger.apply(order, now)));
    }

    @Bean
    DeadlineHandler routingIsOver(ChangeOrder changeOrder) {
        return changing(
                changeOrder, OrderDeadline.ROUTING, (order, now) -> order.failRouting("routing_timed_out", now));
    }

    @Bean
    DeadlineHandler storeNeverPacked(CancelOrder cancelOrder) {
        return new Handler(
                OrderDeadline.PACKING, (id, now) -> cancelOrder.timeOut(id, order -> order.giveUpOnStore(now)));
    }

    @Bean
    DeadlineHandler noCourierCame(CancelOrder cancelOrder) {
        return new Handler(
                OrderDeadline.COURIER, (id, now) -> cancelOrder.timeOut(id, order -> order.giveUpOnCourier(now)));
    }

    @Bean
    DeadlineHandler nobodyFetchedIt(ChangeOrder changeOrder, Deadlines deadlines) {
        return changing(changeOrder, OrderDeadline.PICKUP, (order, now) -> {
            Dispensing.findEnd(order, now)
                    .ifPresent(until -> deadlines.set(
                            OrderDeadline.PICKUP.kind(), order.id().toString(), until));
            return order.giveUpOnResident(now);
        });
    }

    @Bean
    DeadlineHandler firstPickupReminder(ChangeOrder changeOrder, OrderSettings settings) {
        Duration left = settings.waits().firstReminder();
        return changing(
                changeOrder, OrderDeadline.PICKUP_FIRST_REMINDER, (order, now) -> order.remindOfPickup(left, now));
    }

    @Bean
    DeadlineHandler lastPickupReminder(ChangeOrder changeOrder, OrderSettings settings) {
        Duration left = settings.waits().lastReminder();
        return changing(
                changeOrder, OrderDeadline.PICKUP_LAST_REMINDER, (order, now) -> order.remindOfPickup(left, now));
    }

    @Bean
    DeadlineHandler noLockerAnswered(RecordLocker recordLocker) {
        return new Handler(OrderDeadline.LOCKER, recordLocker::noAnswer);
    }

    @Bean
    DeadlineHandler nobodyChoseALocker(RecordLocker recordLocker) {
        return new Handler(OrderDeadline.LOCKER_CHOICE, (id, _) -> recordLocker.noChoice(id));
    }

    /// Who received an order is known for a while after it has ended, for questions, and then to nobody.
    @Bean
    DeadlineHandler contactsAreKeptNoLonger(OrderContacts orderContacts) {
        return new Handler(OrderDeadline.CONTACTS, (id, _) -> orderContacts.erase(id));
    }
}
