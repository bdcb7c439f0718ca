package io.yike.kit.testing;

import io.yike.openapi.Contract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.HttpExchange;

/// Compares the operations of HTTP clients that are not generated with the contracts.
final class DeclaredClients {

    private DeclaredClients() {}

    /// Fails unless a contract has an operation with this HTTP method, path and query parameters.
    static void requireInAContract(Method declared) {
        HttpExchange exchange =
                Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(declared, HttpExchange.class));
        List<String> query = Stream.of(declared.getParameters())
                .flatMap(parameter ->
                        Stream.ofNullable(AnnotatedElementUtils.findMergedAnnotation(parameter, RequestParam.class)))
                .map(RequestParam::name)
                .toList();
        if (operations()
                .noneMatch(operation -> operation.method().equals(exchange.method())
                        && withoutNames(operation.path()).equals(withoutNames(exchange.url()))
                        && queryOf(operation).containsAll(query))) {
            throw new AssertionError("No contract has %s %s with the query parameters %s: %s"
                    .formatted(exchange.method(), exchange.url(), query, declared));
        }
    }

    private static Stream<Contract.Operation> operations() {
        try {
            return Stream.of(new PathMatchingResourcePatternResolver()
                            .getResources("classpath*:io/yike/contracts/openapi/*.yaml"))
                    .map(file -> String.valueOf(file.getFilename()).replace(".yaml", ""))
                    .flatMap(name -> Contract.of(name).operations().stream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> queryOf(Contract.Operation operation) {
        return operation.parameters().stream()
                .filter(parameter -> parameter.path("in").asString().equals("query"))
                .map(parameter -> parameter.path("name").asString())
                .toList();
    }

    private static String withoutNames(String path) {
        return path.replaceAll("\\{[^}]+}", "{}");
    }
}
