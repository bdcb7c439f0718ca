package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.attention.AttentionCounts;
import io.yike.kit.event.DeadLetters;
import io.yike.kit.production.WeakSecrets;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.openapi.Contract;
import io.yike.openapi.Edit;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The contract tests that every service must pass. A service's test is an empty subclass.
///
/// It sends the contract's examples, which change settings, so it gets its own application context.
@ServiceTest
@TestPropertySource(properties = "test.context=contract")
@DirtiesContext
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("short")
public abstract class ContractTest {

    private static final String STRONG_SECRET = "9f2c41d07be85a63c1d4e0f7";
    private static final String SOME_ID = "01930000-0000-7000-8000-000000000001";

    @Autowired
    private ApiClient api;

    @Autowired
    private List<RequestMappingHandlerMapping> mappings;

    @Autowired
    private ConfigurableApplicationContext context;

    /// Present in services that consume events, which also serve the dead-letter API.
    @Autowired
    private ObjectProvider<DeadLetters> deadLetters;

    @Test
    void servesExactlyTheRoutesOfItsContract() {
        Stream<Contract.Operation> kitOperations =
                deadLetters.stream().flatMap(_ -> Contract.of("operations").operations().stream());
        Stream<Contract.Operation> checkoutOperations =
                context.containsBean("checkoutOffer") ? Contract.of("checkouts").operations().stream() : Stream.empty();
        Set<String> documented = Stream.of(api.contract().operations().stream(), kitOperations, checkoutOperations)
                .flatMap(operations -> operations)
                .map(Contract.Operation::toString)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> served = mappings.stream()
                .flatMap(mapping -> mapping.getHandlerMethods().keySet().stream())
                .flatMap(info -> info.getPatternValues().stream()
                        .filter(path -> path.startsWith("/v1/"))
                        .flatMap(path ->
                                info.getMethodsCondition().getMethods().stream().map(method -> method + " " + path)))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(served).isEqualTo(documented);
    }

    /// The queries are plain SQL, which only the service's own schema can check.
    @Test
    void runsItsAttentionQueries() {
        context.getBeanProvider(AttentionCounts.class)
                .ifAvailable(counts -> assertThat(counts.list()).allMatch(each -> each.count() > 0));
    }

    /// By default, a missing or weak secret must stop the start with a message that names it.
    @TestFactory
    List<DynamicTest> refusesToStartInProductionWithAWeakSecret() {
        Class<?> application = context.getBeansWithAnnotation(SpringBootApplication.class).values().stream()
                .findFirst()
                .map(AopUtils::getTargetClass)
                .map(ClassUtils::getUserClass)
                .orElseThrow();
        Set<String> secrets = secrets();
        Map<String, Set<String>> conditionalSecrets = secretsByCondition();
        return Stream.concat(
                        secrets.stream(), conditionalSecrets.values().stream().flatMap(Set::stream))
                .flatMap(secret -> Stream.of("", "changeme", "too-short")
                        .map(weak -> DynamicTest.dynamicTest(secret + " = '" + weak + "'", () -> {
                            List<String> arguments = new ArrayList<>();
                            secrets.forEach(name -> arguments.add(
                                    "--yike.secrets[" + name + "]=" + (name.equals(secret) ? weak : STRONG_SECRET)));
                            conditionalSecrets.forEach((condition, names) -> {
                                arguments.add("--" + condition);
                                names.forEach(name -> arguments.add(
                                        "--" + name + "=" + (name.equals(secret) ? weak : STRONG_SECRET)));
                            });

                            assertThatThrownBy(() -> new SpringApplicationBuilder(application)
                                            .logStartupInfo(false)
                                            .run(arguments.toArray(String[]::new)))
                                    .isInstanceOf(WeakSecrets.class)
                                    .hasMessageContaining("refuses to start: " + secret + " is ");
                        })))
                .toList();
    }

    private Set<String> secrets() {
        return Binder.get(context.getEnvironment())
                .bind("yike.secrets", Bindable.mapOf(String.class, String.class))
                .get()
                .keySet();
    }

    /// Returns the variable names of conditionally required secrets, by their `property=value` condition.
    private Map<String, Set<String>> secretsByCondition() {
        Map<String, Set<String>> names = new TreeMap<>();
        Binder.get(context.getEnvironment())
                .bind(
                        "yike.secrets-if",
                        Bindable.<Map<String, Map<String, String>>>of(ResolvableType.forClassWithGenerics(
                                Map.class,
                                ResolvableType.forClass(String.class),
                                ResolvableType.forClassWithGenerics(Map.class, String.class, String.class))))
                .orElse(Map.of())
                .forEach((condition, needed) -> names.put(condition, needed.keySet()));
        return names;
    }

    @TestFactory
    List<DynamicTest> refusesCallersWithoutAToken() {
        return each(Contract.Operation::isSecured, operation -> {
            ApiResponse response = call(api.anonymous(), operation, exampleOf(operation));

            assertThat(response.status()).isEqualTo(401);
            assertThat(response.code()).isEqualTo("unauthenticated");
        });
    }

    /// Most clients send `Accept: application/json` even when the response has no body.
    @TestFactory
    List<DynamicTest> acceptsAJsonAcceptHeaderOnEveryWrite() {
        ApiClient client = api.as(Tokens.withoutRoles()).withHeader("Accept", "application/json");
        return each(
                operation -> operation.isSecured() && !operation.method().equals("GET"),
                operation -> assertThat(
                                call(client, operation, exampleOf(operation)).status())
                        .isNotEqualTo(406));
    }

    @TestFactory
    List<DynamicTest> refusesExpiredForeignAndMalformedTokens() {
        Tokens tokens = Tokens.get();
        List<String> invalid =
                List.of(tokens.expired(Tokens.operator()), tokens.forAnotherAudience(Tokens.operator()), "not-a-token");
        return each(Contract.Operation::isSecured, operation -> {
            for (String token : invalid) {
                ApiClient bad = api.withHeader("Authorization", "Bearer " + token);

                assertThat(call(bad, operation, exampleOf(operation)).status()).isEqualTo(401);
            }
        });
    }

    @TestFactory
    List<DynamicTest> refusesCallersWithoutARole() {
        return each(operation -> operation.isSecured() && operation.statuses().contains(403), operation -> {
            ApiResponse response = call(api.as(Tokens.withoutRoles()), operation, exampleOf(operation));

            assertThat(response.status()).isEqualTo(403);
            assertThat(response.code()).isEqualTo("forbidden");
        });
    }

    @TestFactory
    List<DynamicTest> refusesMalformedRequests() {
        return each(operation -> operation.statuses().contains(400), operation -> {
            ApiResponse response = malformed(operation);

            assertThat(response.status()).isEqualTo(400);
            assertThat(response.code()).isNotEmpty();
        });
    }

    /// The body exceeds the limit of every JSON route. Streamed uploads check their target first, and have their own
    /// tests.
    @TestFactory
    List<DynamicTest> refusesBodiesThatAreTooLong() {
        return each(operation -> operation.takesJson() && operation.statuses().contains(413), operation -> {
            ApiResponse response =
                    call(api.as(callerWithAllRoles()), operation, json("\"" + "x".repeat(3_000_000) + "\""));

            assertThat(response.status()).isEqualTo(413);
            assertThat(response.code()).isEqualTo("body_too_large");
        });
    }

    @TestFactory
    List<DynamicTest> refusesBodiesOfAnotherType() {
        return each(operation -> operation.takesJson() && operation.statuses().contains(415), operation -> {
            ApiResponse response =
                    api.as(callerWithAllRoles()).send(operation.method(), path(operation), json("x"), "text/plain");

            assertThat(response.status()).isEqualTo(415);
            assertThat(response.code()).isEqualTo("unsupported_media_type");
        });
    }

    @TestFactory
    List<DynamicTest> namesAnUnknownField() {
        return each(
                operation -> operation.takesOnlyKnownFields()
                        && operation.exampleBody().isPresent(),
                operation -> {
                    JsonNode body = operation.exampleBody().orElseThrow().deepCopy();
                    if (!(body instanceof ObjectNode object)) {
                        return;
                    }
                    object.put("surelyUnknown", 1);
                    ApiResponse response = call(api.as(callerWithAllRoles()), operation, json(object.toString()));

                    assertThat(response.status()).isEqualTo(400);
                    assertThat(response.json().path("fields").toString()).contains("surelyUnknown");
                });
    }

    /// A client may send back what it has read, including the fields that a later release has added. The caller has no
    /// role, because the body is parsed before access is checked, and nothing is to be saved.
    @TestFactory
    List<DynamicTest> ignoresReadOnlyFieldsAndNamesAMisspeltOne() {
        ApiClient client = api.as(Tokens.withoutRoles());
        return each(operation -> operation.asEdit().flatMap(Edit::findReading).isPresent(), operation -> {
            Edit edit = operation.asEdit().orElseThrow();
            JsonNode request = operation.exampleBody().orElseThrow();
            ObjectNode resource = JsonNodeFactory.instance.objectNode();
            edit.findRequestField(edit.findReading().orElseThrow())
                    .ifPresentOrElse(
                            field -> resource.set(field, request), () -> resource.setAll((ObjectNode) request));
            edit.readOnlyFields().forEach(field -> resource.put(field, "any value"));

            ApiResponse unchanged = call(client, operation, json(resource.toString()));
            ApiResponse misspelt =
                    call(client, operation, json(resource.put("nmae", "x").toString()));

            assertThat(unchanged.status()).as(unchanged.body()).isNotEqualTo(400);
            assertThat(misspelt.status()).isEqualTo(400);
            assertThat(misspelt.json().path("fields").findValuesAsString("field"))
                    .containsExactly("nmae");
        });
    }

    private List<DynamicTest> each(Predicate<Contract.Operation> filter, Consumer<Contract.Operation> test) {
        return api.contract().operations().stream()
                .filter(filter)
                .map(operation -> DynamicTest.dynamicTest(operation.id(), () -> test.accept(operation)))
                .toList();
    }

    private ApiResponse malformed(Contract.Operation operation) {
        ApiClient caller = api.as(callerWithAllRoles());
        if (operation.takesJson()) {
            return call(caller, operation, json("{"));
        }
        for (JsonNode parameter : operation.parameters()) {
            String name = parameter.path("name").asString();
            boolean isId = parameter.at("/schema/format").asString("").equals("uuid");
            if (parameter.path("in").asString().equals("path") && isId) {
                String path =
                        operation.path().replace("{" + name + "}", "no-id").replaceAll("\\{[^}]+}", SOME_ID);
                return caller.send(
                        operation.method(),
                        path + requiredQuery(operation, ""),
                        exampleOf(operation),
                        contentType(operation));
            }
        }
        for (JsonNode parameter : operation.parameters()) {
            String name = parameter.path("name").asString();
            String type = parameter.at("/schema/type").asString("");
            if (parameter.path("in").asString().equals("query") && !type.equals("array")) {
                String bad = type.equals("string") ? "%00" : "no-number";
                return caller.send(
                        operation.method(),
                        path(operation) + requiredQuery(operation, name) + name + "=" + bad,
                        exampleOf(operation),
                        contentType(operation));
            }
        }
        if (operation.takesABody()) {
            return caller.send(
                    operation.method(),
                    path(operation) + "?surelyUnknown=1",
                    BodyPublishers.ofString(""),
                    "application/octet-stream");
        }
        String path = operation.path().replaceAll("\\{[^}]+}", "%20");
        return caller.withHeader("Idempotency-Key", "x")
                .send(operation.method(), path + "?surelyUnknown=1", null, "application/json");
    }

    private static ApiResponse call(ApiClient client, Contract.Operation operation, @Nullable BodyPublisher body) {
        ApiClient prepared = client.withHeader("If-Match", "\"1\"");
        return prepared.send(
                operation.method(), path(operation) + requiredQuery(operation, ""), body, contentType(operation));
    }

    private static String contentType(Contract.Operation operation) {
        return operation.takesABody() ? operation.bodyType() : "application/json";
    }

    private static @Nullable BodyPublisher exampleOf(Contract.Operation operation) {
        return operation
                .exampleBody()
                .map(JsonNode::toString)
                .map(ContractTest::json)
                .orElse(operation.takesABody() ? json("x") : null);
    }

    private static BodyPublisher json(String text) {
        return BodyPublishers.ofString(text);
    }

    private static String path(Contract.Operation operation) {
        String path = operation.path();
        for (JsonNode parameter : operation.parameters()) {
            if (parameter.path("in").asString().equals("path")) {
                path = path.replace("{" + parameter.path("name").asString() + "}", sampleOf(parameter));
            }
        }
        return path.replaceAll("\\{[^}]+}", SOME_ID);
    }

    /// Builds a query string from the examples of all required parameters except `omittedParameter`.
    private static String requiredQuery(Contract.Operation operation, String omittedParameter) {
        String query = operation.parameters().stream()
                .filter(parameter -> parameter.path("in").asString().equals("query")
                        && parameter.path("required").asBoolean(false)
                        && !parameter.path("name").asString().equals(omittedParameter))
                .map(parameter -> parameter.path("name").asString() + "=" + sampleOf(parameter))
                .collect(Collectors.joining("&"));
        return query.isEmpty() && omittedParameter.isEmpty()
                ? ""
                : "?" + query + (query.isEmpty() || omittedParameter.isEmpty() ? "" : "&");
    }

    private static String sampleOf(JsonNode parameter) {
        for (String pointer : List.of("/example", "/schema/example", "/schema/default", "/schema/enum/0")) {
            if (!parameter.at(pointer).isMissingNode()) {
                return parameter.at(pointer).asString();
            }
        }
        return SOME_ID;
    }

    private static Caller callerWithAllRoles() {
        return new Caller("everybody", "everybody", Set.of(Role.values()), Set.of());
    }
}
