package io.yike.cli.oneprocess;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import reactor.core.publisher.Hooks;

/// Runs services in one JVM, each with its own Spring context, database, port and queue.
///
/// The first argument is the folder for logs. Each further one but [#THEN] is a file named after its service: the first
/// line is the main class, the others are the class path. `ORDER_SERVICE__YIKE_PORT` in the environment is
/// `YIKE_PORT` for order-service alone.
public final class OneProcess {

    /// An optional argument that separates the services for orders from those that start after them.
    public static final String THEN = "--then";

    /// A listener order that comes after Spring has read `application.yaml` and derived the log format.
    private static final int AFTER_CONFIGURATION = Ordered.LOWEST_PRECEDENCE;

    private final ServiceLogs logs;
    private final List<ConfigurableApplicationContext> running = new CopyOnWriteArrayList<>();
    private int begun;

    private OneProcess(ServiceLogs logs) {
        this.logs = logs;
    }

    public static void main(String[] arguments) throws InterruptedException {
        // Otherwise every service would publish the meters of all.
        System.setProperty("management.metrics.use-global-registry", "false");
        // It reads the libraries of the whole JVM. If that fails in one service, all wait for it forever.
        System.setProperty("spring.backgroundpreinitializer.ignore", "true");
        var process = new OneProcess(ServiceLogs.install(Path.of(arguments[0])));
        Runtime.getRuntime().addShutdownHook(new Thread(process::stop, "stop"));
        int processors = Runtime.getRuntime().availableProcessors();
        List<String> plans = List.of(arguments).subList(1, arguments.length);
        List<String> first =
                plans.stream().takeWhile(plan -> !plan.equals(THEN)).toList();
        process.startAll(first, processors);
        // One processor stays free for the requests that have waited for the first group.
        process.startAll(plans.stream().skip(first.size() + 1L).toList(), Math.max(1, processors - 1));
    }

    /// Starts the services in their order, some at a time, and waits for all of them.
    private void startAll(List<String> plans, int atOnce) throws InterruptedException {
        var turns = new Semaphore(atOnce);
        for (String plan : plans) {
            boolean isFirst = begun++ == 0;
            turns.acquire();
            Thread.ofPlatform().name("main").start(() -> {
                startOrExit(Path.of(plan), isFirst);
                turns.release();
            });
        }
        turns.acquire(atOnce);
    }

    private void startOrExit(Path plan, boolean isFirst) {
        String service = String.valueOf(plan.getFileName());
        try {
            running.add(start(service, Files.readAllLines(plan), isFirst));
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError failure) {
            // The supervisor shows these lines; the stack trace is in the service's own log.
            System.out.println(service + " failed to start (see " + service + ".log):");
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                System.out.println("  " + cause.toString().lines().findFirst().orElse(""));
            }
            Runtime.getRuntime().halt(1);
        }
    }

    private ConfigurableApplicationContext start(String service, List<String> plan, boolean isFirst)
            throws IOException, ClassNotFoundException {
        var loader = new ServiceClassLoader(
                service, plan.stream().skip(1).map(Path::of).toList());
        Class<?> main = loader.loadClass(plan.getFirst());
        // The constructor reads spring.factories of the whole JVM, and fails if the thread sees fewer libraries.
        var application = new SpringApplication(new DefaultResourceLoader(loader), main);
        Thread.currentThread().setContextClassLoader(loader);
        application.setMainApplicationClass(main);
        application.setRegisterShutdownHook(false);
        application.addListeners(
                new OnEnvironment(Ordered.HIGHEST_PRECEDENCE, environment -> addVariables(service, environment)),
                new OnEnvironment(AFTER_CONFIGURATION, environment -> logs.open(service, environment)));
        if (!isFirst) {
            // This listener adds the context to a static list, whose members all receive every span. One is
            // enough for the trace ids in logs.
            application.setListeners(application.getListeners().stream()
                    .filter(listener -> !listener.getClass().getSimpleName().startsWith("OpenTelemetryEventPublisher"))
                    .toList());
        }
        ConfigurableApplicationContext context = application.run();
        // Spring Security for servlets hooks into every Reactor chain of the JVM, including the gateway's.
        Hooks.resetOnLastOperator("org.springframework.security.SECURITY_REACTOR_CONTEXT_OPERATOR");
        logs.count(service, context.getBean(MeterRegistry.class));
        return context;
    }

    private static void addVariables(String service, ConfigurableEnvironment environment) {
        String prefix = service.toUpperCase(Locale.ROOT).replace('-', '_') + "__";
        Map<String, Object> own = new HashMap<>();
        System.getenv().forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                own.put(name.substring(prefix.length()), value);
            }
        });
        // Spring reads SERVER_ADDRESS as server.address only in a source whose name ends like this.
        String ofProcess = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .addBefore(ofProcess, new SystemEnvironmentPropertySource("own-" + ofProcess, own));
    }

    /// Stops the services in parallel, as separate processes would. In sequence, each would wait for its own open
    /// requests.
    private void stop() {
        var stopping = new ArrayList<Thread>();
        for (var context : running) {
            stopping.add(Thread.ofPlatform().name("stop").start(() -> {
                Thread.currentThread().setContextClassLoader(context.getClassLoader());
                context.close();
            }));
        }
        try {
            for (Thread thread : stopping) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record OnEnvironment(int order, Consumer<ConfigurableEnvironment> action)
            implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

        @Override
        public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
            action.accept(event.getEnvironment());
        }

        @Override
        public int getOrder() {
            return order;
        }
    }
}
