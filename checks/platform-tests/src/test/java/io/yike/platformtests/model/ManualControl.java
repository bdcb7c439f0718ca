package io.yike.platformtests.model;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.DefaultLifecycleProcessor;

/// Gives a service a clock that stands still, and keeps its background loops from starting. [Stepper] does their work.
public final class ManualControl implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    static final Instant START = Instant.parse("2080-01-01T00:00:00Z");
    static final AtomicReference<Instant> NOW = new AtomicReference<>(START);
    static final BlockingQueue<ConfigurableApplicationContext> STARTED = new LinkedBlockingQueue<>();

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        InstantSource time = () -> requireNonNull(NOW.get());
        context.getBeanFactory().registerSingleton("clock", time.withZone(ZoneOffset.UTC));
        var lifecycle = new DefaultLifecycleProcessor() {
            @Override
            protected Map<String, Lifecycle> getLifecycleBeans() {
                Map<String, Lifecycle> beans = super.getLifecycleBeans();
                beans.values().removeIf(ManualControl::isBackgroundWork);
                return beans;
            }
        };
        lifecycle.setBeanFactory(context.getBeanFactory());
        context.getBeanFactory().registerSingleton("lifecycleProcessor", lifecycle);
        context.addApplicationListener(event -> {
            if (event instanceof ApplicationReadyEvent) {
                STARTED.add(context);
            }
        });
    }

    /// The tariff's loop only reads, and no history changes the tariff.
    private static boolean isBackgroundWork(Lifecycle bean) {
        String name = bean.getClass().getName();
        return name.startsWith("io.yike.") && !name.endsWith(".EditableTariff");
    }
}
