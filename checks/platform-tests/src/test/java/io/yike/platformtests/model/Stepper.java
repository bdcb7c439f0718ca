package io.yike.platformtests.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.yike.cli.oneprocess.OneProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.support.ExecutorServiceAdapter;
import org.springframework.test.util.ReflectionTestUtils;

/// The main class of the services' JVM. It delivers events and runs store searches, payment steps and deadlines one at
/// a time, so that a history has the same outcome on every machine.
///
/// Each line of input is a time to advance to, and each line of output is the time reached. The services' classes are
/// not on this module's class path, so their beans are called by name.
public final class Stepper {

    private static final String TAKE_EVENTS = """
            with taken as (delete from outbox_event returning *)
            select type, json_build_object(
                'specversion', '1.0', 'id', id, 'source', ?::text, 'type', type, 'subject', subject,
                'time', occurred_at, 'sequence', sequence, 'data', data::json)
            from taken order by position""";

    /// Recurring jobs have no id. A waiting erasure would be checked in a thread of its own, so a history repeats the
    /// request instead.
    private static final String NEXT_DEADLINE = """
            select token, (extract(epoch from due) * 1000000)::bigint, failures, kind from deadline
            where id <> '' and kind <> 'erasure' order by due, kind, id limit 1""";

    private record Running(String name, ConfigurableApplicationContext context, Sql sql, Set<String> consumes) {
        Object bean(String bean) {
            return context.getBean(bean);
        }
    }

    private record Deadline(Running service, UUID token, Instant due) {}

    private final Running orders;
    private final Running stores;
    private final Running dispatch;
    private final Running webhooks;
    private final Queue<Runnable> searches = new ConcurrentLinkedQueue<>();

    private Stepper(Map<String, Running> services) {
        orders = requireNonNull(services.get("order-service"));
        stores = requireNonNull(services.get("store-service"));
        dispatch = requireNonNull(services.get("dispatch-service"));
        webhooks = requireNonNull(services.get("webhook-service"));
        ReflectionTestUtils.setField(stores.bean("storeSearch"), "executor", new ExecutorServiceAdapter(searches::add));
    }

    public static void main(String[] arguments) throws InterruptedException, IOException, SQLException {
        PrintStream answers = System.out;
        System.setOut(System.err);
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        OneProcess.main(arguments);
        Map<String, Running> services = new HashMap<>();
        while (services.size() < arguments.length - 1) {
            var context = ManualControl.STARTED.take();
            String name = context.getEnvironment().getRequiredProperty("spring.application.name");
            Set<String> consumes =
                    requireNonNull(ReflectionTestUtils.invokeMethod(context.getBean("subscriptions"), "of", name));
            var sql = new Sql(context.getEnvironment().getRequiredProperty("spring.datasource.url"));
            services.put(name, new Running(name, context, sql, consumes));
        }
        var stepper = new Stepper(services);
        var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            stepper.advance(Instant.parse(line));
            answers.println(now());
        }
        Runtime.getRuntime().halt(0);
    }

    /// Does all work until the limit, but stops at the first moment at which an event is published.
    private void advance(Instant limit) {
        call(dispatch.bean("publishArrivalTimes"), "publish");
        boolean published = finishWork();
        for (Deadline next = nextDeadline();
                next != null && !next.due().isAfter(published ? now() : limit);
                next = nextDeadline()) {
            if (next.due().isAfter(now())) {
                ManualControl.NOW.set(next.due());
            }
            if (next.service().equals(stores)) {
                call(stores.bean("storeIndex"), "catchUp");
            }
            call(field(next.service().bean("deadlineSweep"), "runner"), "run", next.token());
            published |= finishWork();
        }
        if (published) {
            call(webhooks.bean("sequenceEvents"), "sequenceBatch");
            call(orders.bean("sumUpLedger"), "run", now());
        } else {
            ManualControl.NOW.set(limit);
        }
        call(stores.bean("storeIndex"), "catchUp");
    }

    /// Does the work that needs no time, and returns whether it published an event.
    private boolean finishWork() {
        boolean published = false;
        while (true) {
            for (Runnable search = searches.poll(); search != null; search = searches.poll()) {
                call(stores.bean("storeIndex"), "catchUp");
                search.run();
            }
            if (deliverEvents(orders) || deliverEvents(stores) || deliverEvents(dispatch)) {
                published = true;
            } else if (!runPaymentStep()) {
                return published;
            }
        }
    }

    private boolean deliverEvents(Running producer) {
        List<List<String>> events = producer.sql().rows(TAKE_EVENTS, "/" + producer.name());
        for (Running consumer : List.of(orders, stores, dispatch, webhooks)) {
            List<String> bodies = events.stream()
                    .filter(event -> consumer.consumes().contains(event.getFirst()))
                    .map(List::getLast)
                    .toList();
            if (!bodies.isEmpty()) {
                call(consumer.bean("eventInbox"), "consume", bodies);
            }
        }
        return !events.isEmpty();
    }

    private boolean runPaymentStep() {
        Object loop = orders.bean("paymentSteps");
        var leased = (Collection<?>) requireNonNull(((IntFunction<?>) field(loop, "lease")).apply(1));
        leased.forEach(step -> call(field(loop, "step"), "accept", step));
        return !leased.isEmpty();
    }

    private @Nullable Deadline nextDeadline() {
        Deadline next = null;
        for (Running service : List.of(orders, stores, dispatch)) {
            for (List<String> row : service.sql().rows(NEXT_DEADLINE)) {
                if (!row.get(2).equals("0")) {
                    throw new IllegalStateException("The deadline " + row.get(3) + " of " + service.name() + " failed");
                }
                Instant due = Instant.EPOCH.plus(Long.parseLong(row.get(1)), ChronoUnit.MICROS);
                if (next == null || due.isBefore(next.due())) {
                    next = new Deadline(service, UUID.fromString(row.getFirst()), due);
                }
            }
        }
        return next;
    }

    private static Instant now() {
        return requireNonNull(ManualControl.NOW.get());
    }

    private static Object field(Object bean, String name) {
        return requireNonNull(ReflectionTestUtils.getField(bean, name));
    }

    private static void call(Object bean, String method, Object... arguments) {
        ReflectionTestUtils.invokeMethod(bean, method, arguments);
    }
}
