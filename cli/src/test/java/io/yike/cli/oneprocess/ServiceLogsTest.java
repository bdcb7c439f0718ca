package io.yike.cli.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Isolated
class ServiceLogsTest {

    @TempDir
    private Path folder;

    @AfterEach
    void restoreLogback() throws Exception {
        var logback = (LoggerContext) LoggerFactory.getILoggerFactory();
        logback.reset();
        new ContextInitializer(logback).autoConfig();
    }

    @Test
    void writesEachServiceToItsOwnFileInItsFormatAndLevel() throws Exception {
        ServiceLogs logs = ServiceLogs.install(folder);
        logs.open("order-service", json("order-service").withProperty("logging.level.io.yike.order", "debug"));
        logs.open("store-service", json("store-service"));
        logs.open("gateway", new MockEnvironment());

        log("order-service", "io.yike.order");
        log("store-service", "io.yike.store");
        log("gateway", "io.yike.gateway");

        assertThat(lines("order-service")).hasSize(2);
        assertThat(lines("store-service")).hasSize(1);
        for (String service : List.of("order-service", "store-service")) {
            JsonNode line = JsonMapper.shared().readTree(lines(service).getFirst());
            assertThat(line.at("/service/name").asString()).isEqualTo(service);
            assertThat(line.at("/message").asString()).isEqualTo("订单 \"1\"");
            assertThat(line.at("/traceId").asString()).isEqualTo("abc123");
        }
        assertThat(lines("gateway")).singleElement().asString().contains("[gateway]", "[abc123]", "订单 \"1\"");
    }

    private static MockEnvironment json(String service) {
        return new MockEnvironment()
                .withProperty("spring.application.name", service)
                .withProperty("logging.structured.format.console", "ecs");
    }

    private void log(String service, String logger) throws Exception {
        try (var loader = new ServiceClassLoader(service, List.of(folder))) {
            Thread thread = Thread.ofVirtual().unstarted(() -> {
                MDC.put("traceId", "abc123");
                LoggerFactory.getLogger(logger).info("订单 \"1\"");
                LoggerFactory.getLogger(logger).debug("A detail");
            });
            thread.setContextClassLoader(loader);
            thread.start();
            thread.join();
        }
    }

    private List<String> lines(String service) throws Exception {
        return Files.readAllLines(folder.resolve(service + ".log"));
    }
}
