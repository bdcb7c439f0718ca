package io.yike.cli.oneprocess;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.logback.StructuredLogEncoder;
import org.springframework.core.env.Environment;

/// Writes each service's log lines to that service's own file, as if it ran alone. Lines of threads that belong
/// to no service go to standard output.
///
/// The JVM has one Logback, which Spring Boot would reset for each service, so its logging system is off and
/// this class applies `logging.level` and the structured format. Levels are shared by all services.
final class ServiceLogs extends UnsynchronizedAppenderBase<ILoggingEvent> {

    private static final String BEFORE_NAME =
            "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %5p " + ProcessHandle.current().pid() + " --- [";
    private static final String AFTER_NAME =
            "] [%15.15t] [%X{requestId:-}] [%X{traceId:-}] [%X{subject:-}] %-40.40logger{39} : %m%n";
    private static final String EVENTS = "logback.events";
    private static final List<Level> LEVELS = List.of(Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG, Level.TRACE);
    private static final FileSize LARGEST_FILE = FileSize.valueOf("32MB");
    private static final int OLD_FILES = 3;

    private final LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final Path folder;
    private final ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    private final Map<String, Appender<ILoggingEvent>> files = new ConcurrentHashMap<>();
    private final Map<String, Counter> counters = new ConcurrentHashMap<>();

    private ServiceLogs(Path folder) {
        this.folder = folder;
    }

    static ServiceLogs install(Path folder) {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        var logs = new ServiceLogs(folder);
        logs.replaceAppenders();
        return logs;
    }

    private void replaceAppenders() {
        logback.reset();
        var propagator = new LevelChangePropagator();
        propagator.setContext(logback);
        propagator.start();
        logback.addListener(propagator);
        console.setContext(logback);
        console.setEncoder(textEncoder("services"));
        console.start();
        setContext(logback);
        start();
        Logger root = logback.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(this);
        // Sets the same levels for noisy loggers as Spring Boot's defaults do.
        logback.getLogger("org.apache.catalina.util.LifecycleBase").setLevel(Level.ERROR);
        logback.getLogger("org.apache.coyote.http11.Http11NioProtocol").setLevel(Level.WARN);
        logback.getLogger("org.hibernate.validator.internal.util.Version").setLevel(Level.WARN);
    }

    /// Opens the service's file and applies its log levels.
    synchronized void open(String service, Environment environment) {
        Binder.get(environment)
                .bind("logging.level", Bindable.mapOf(String.class, String.class))
                .orElse(Map.of())
                .forEach((logger, level) ->
                        logback.getLogger(logger).setLevel(level.equals("false") ? Level.OFF : Level.toLevel(level)));
        String format = environment.getProperty("logging.structured.format.console", "");
        var file = new RollingFileAppender<ILoggingEvent>();
        file.setContext(logback);
        file.setName(service);
        file.setFile(folder.resolve(service + ".log").toString());
        file.setEncoder(format.isEmpty() ? textEncoder(service) : structuredEncoder(format, environment));
        var rolling = new FixedWindowRollingPolicy();
        rolling.setContext(logback);
        rolling.setParent(file);
        rolling.setFileNamePattern(folder.resolve(service + ".%i.log").toString());
        rolling.setMaxIndex(OLD_FILES);
        rolling.start();
        var trigger = new SizeBasedTriggeringPolicy<ILoggingEvent>();
        trigger.setContext(logback);
        trigger.setMaxFileSize(LARGEST_FILE);
        trigger.start();
        file.setRollingPolicy(rolling);
        file.setTriggeringPolicy(trigger);
        file.start();
        files.put(service, file);
    }

    /// Replaces Micrometer's `logback.events`, whose filter would count the lines of all services in each.
    void count(String service, MeterRegistry registry) {
        logback.resetTurboFilterList();
        registry.find(EVENTS).meters().forEach(registry::remove);
        for (Level level : LEVELS) {
            counters.put(
                    service + level,
                    Counter.builder(EVENTS)
                            .tag("level", level.toString().toLowerCase(Locale.ROOT))
                            .description("Number of log events that were enabled by the effective log level")
                            .baseUnit("events")
                            .register(registry));
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        String service = ServiceClassLoader.currentService().orElse("");
        files.getOrDefault(service, console).doAppend(event);
        Counter counter = counters.get(service + event.getLevel());
        if (counter != null) {
            counter.increment();
        }
    }

    private Encoder<ILoggingEvent> textEncoder(String service) {
        var encoder = new PatternLayoutEncoder();
        encoder.setContext(logback);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setPattern(BEFORE_NAME + service + AFTER_NAME);
        encoder.start();
        return encoder;
    }

    private Encoder<ILoggingEvent> structuredEncoder(String format, Environment environment) {
        // The encoder reads the service's name from this environment when it starts.
        logback.putObject(Environment.class.getName(), environment);
        var encoder = new StructuredLogEncoder();
        encoder.setContext(logback);
        encoder.setFormat(format);
        encoder.start();
        return encoder;
    }
}
