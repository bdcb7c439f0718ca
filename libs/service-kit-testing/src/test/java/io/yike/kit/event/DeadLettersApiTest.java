package io.yike.kit.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.yike.kit.SampleTest;
import io.yike.kit.importjob.ImportJobs;
import io.yike.kit.importjob.ImportProgress;
import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.ContractCoverage;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.Tokens;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// Tests the operator's API of a service over HTTP, validated against `operations.yaml`.
@SampleTest
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeadLettersApiTest {

    private static final String LETTERS = "/v1/services/sample-service/dead-letters";
    private static final String REPLAYS = "/v1/services/sample-service/dead-letter-replays";
    private static final String PRIVACY = "/v1/services/sample-service/privacy-settings";
    private static final String TEXTS = "/v1/services/sample-service/texts";
    private static final String JOBS = "/v1/services/sample-service/interrupted-jobs";
    private static final String IMPORT_JOBS = "/v1/services/sample-service/import-jobs/";
    private static final String ATTENTION = "/v1/services/sample-service/attention";

    @Autowired
    private ConfigurableEnvironment environment;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private MutableClock clock;

    @LocalServerPort
    private int port;

    private String type = "thing.changed.v1";

    @BeforeEach
    void useATypeOfItsOwn() {
        type = "thing.changed.v1.t" + UUID.randomUUID().toString().replace("-", "");
    }

    @Test
    void listsTheNewestFirstAPageAtATime() {
        List<UUID> dead = Stream.generate(this::insertDeadLetter).limit(5).toList();

        ApiResponse first = operator().get(LETTERS + "?limit=3&type=" + type);
        ApiResponse second = operator()
                .get(LETTERS + "?limit=3&type=" + type + "&cursor="
                        + first.json().path("nextCursor").asString());

        assertThat(Stream.concat(ids(first), ids(second))).containsExactlyElementsOf(dead.reversed());
        assertThat(second.json().has("nextCursor")).isFalse();
    }

    @Test
    void listsByStateSubjectAndTime() {
        UUID early = insertDeadLetter();
        Instant between = clock.instant();
        UUID late = insertDeadLetter();
        operator().post(LETTERS + "/" + early + "/discard", Map.of("reason", "mended by hand"));

        assertThat(ids(operator().get(LETTERS + "?state=open&type=" + type))).containsExactly(late);
        assertThat(ids(operator().get(LETTERS + "?state=discarded&type=" + type)))
                .containsExactly(early);
        assertThat(ids(operator().get(LETTERS + "?type=" + type + "&diedFrom=" + between)))
                .containsExactly(late);
        assertThat(ids(operator().get(LETTERS + "?type=" + type + "&diedUntil=" + between)))
                .containsExactly(early);
        assertThat(ids(operator().get(LETTERS + "?subject=of-" + late))).containsExactly(late);
    }

    @Test
    void returnsTheOriginalMessage() {
        UUID dead = insertDeadLetter();

        JsonNode shown = operator().get(LETTERS + "/" + dead).json();

        assertThat(shown.path("state").asString()).isEqualTo("open");
        assertThat(shown.path("error").asString()).isEqualTo("it broke");
        assertThat(shown.path("message").asString()).contains("\"specversion\"").contains(type);
    }

    @Test
    void replaysOnceDespiteRepeatedRequests() {
        UUID dead = insertDeadLetter();

        ApiResponse first = operator().post(LETTERS + "/" + dead + "/replay");
        ApiResponse second = operator().post(LETTERS + "/" + dead + "/replay");

        assertThat(first.json().path("state").asString()).isEqualTo("replayed");
        assertThat(first.json().path("decidedBy").asString())
                .isEqualTo(Tokens.operator().subject());
        assertThat(second.json()).isEqualTo(first.json());
        assertThat(parkedOf(dead)).isEqualTo(1);
    }

    @Test
    void replaysAllThatMatchTheOldestFirst() {
        List<UUID> dead = Stream.generate(this::insertDeadLetter).limit(4).toList();
        operator().post(LETTERS + "/" + dead.get(1) + "/discard", Map.of("reason", "mended by hand"));

        JsonNode some =
                operator().post(REPLAYS, Map.of("type", type, "limit", 2)).json();
        JsonNode rest = operator().post(REPLAYS, Map.of("type", type)).json();

        assertThat(some.path("replayed").valueStream().map(JsonNode::asString))
                .containsExactly(dead.get(0).toString(), dead.get(2).toString());
        assertThat(some.path("left").asInt()).isEqualTo(1);
        assertThat(rest.path("replayed").valueStream().map(JsonNode::asString))
                .containsExactly(dead.get(3).toString());
        assertThat(rest.path("left").asInt()).isZero();
    }

    @Test
    void keepsTheFirstReplayOrDiscardDecision() {
        UUID discarded = insertDeadLetter();
        UUID replayed = insertDeadLetter();
        Map<String, String> why = Map.of("reason", "mended by hand");
        ApiResponse first = operator().post(LETTERS + "/" + discarded + "/discard", why);
        operator().post(LETTERS + "/" + replayed + "/replay");

        ApiResponse again = operator().post(LETTERS + "/" + discarded + "/discard", Map.of("reason", "another one"));
        ApiResponse replayOfDiscarded = operator().post(LETTERS + "/" + discarded + "/replay");
        ApiResponse discardOfReplayed = operator().post(LETTERS + "/" + replayed + "/discard", why);

        assertThat(again.json()).isEqualTo(first.json());
        assertThat(again.json().path("reason").asString()).isEqualTo("mended by hand");
        assertThat(replayOfDiscarded.status()).isEqualTo(409);
        assertThat(replayOfDiscarded.code()).isEqualTo("dead_letter_discarded");
        assertThat(discardOfReplayed.status()).isEqualTo(409);
        assertThat(discardOfReplayed.code()).isEqualTo("dead_letter_replayed");
    }

    @Test
    void refusesToReplayAnUnreadableMessage() {
        UUID unreadable = UUID.randomUUID();
        jdbc.sql("INSERT INTO dead_letter (id, body, error, died_at) VALUES (?, 'nonsense', 'no event', now())")
                .param(unreadable)
                .update();

        ApiResponse response = operator().post(LETTERS + "/" + unreadable + "/replay");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.code()).isEqualTo("dead_letter_unreadable");
        assertThat(operator()
                        .post(LETTERS + "/" + unreadable + "/discard", Map.of("reason", "nonsense"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void countsTheOpenOnesForTheOperatorsDigest() {
        ApiClient service = api().as(Tokens.service());
        UUID dead = insertDeadLetter();
        insertDeadLetter();
        long before = service.get(ATTENTION).json().at("/items/0/count").asLong();

        operator().post(LETTERS + "/" + dead + "/discard", Map.of("reason", "mended by hand"));

        assertThat(service.get(ATTENTION).text("/items/0/kind")).isEqualTo("dead_letter");
        assertThat(service.get(ATTENTION).json().at("/items/0/count").asLong()).isEqualTo(before - 1);
        assertThat(service.get(ATTENTION.replace("sample", "other")).status()).isEqualTo(404);
        assertThat(service.get(ATTENTION + "?unknown=1").status()).isEqualTo(400);
    }

    @Test
    void showsAnInterruptedJobAndEndsItsPause() {
        jdbc.sql("""
                        INSERT INTO deadline (kind, id, token, due, retry_at, alive_at, unfinished_runs)
                        VALUES ('sum-up', '', gen_random_uuid(), :later, :later, :before, 2)""")
                .param("later", Row.utc(clock.instant().plusSeconds(3600)))
                .param("before", Row.utc(clock.instant().minusSeconds(60)))
                .update();

        assertThat(operator().get(JOBS).json().at("/items/0/interruptions").asInt())
                .isEqualTo(2);
        assertThat(api().as(Tokens.service()).get(ATTENTION).json().findValuesAsString("kind"))
                .contains("job_interrupted");
        assertThat(operator().post(JOBS + "/sum-up/retry").status()).isEqualTo(204);
        assertThat(Instant.parse(operator().get(JOBS).text("/items/0/retryAt"))).isBeforeOrEqualTo(clock.instant());
        assertThat(operator().get(JOBS + "?unknown=1").status()).isEqualTo(400);
        assertThat(operator().post(JOBS + "/NO/retry").status()).isEqualTo(400);
        jdbc.sql("DELETE FROM deadline WHERE kind = 'sum-up'").update();
    }

    @Test
    void requiresAnOperatorAndThisServicesName() {
        UUID dead = insertDeadLetter();
        String other = LETTERS.replace("sample", "other");
        Map<String, String> why = Map.of("reason", "mended by hand");
        var calls = List.<BiFunction<ApiClient, String, ApiResponse>>of(
                (client, base) -> client.get(base),
                (client, base) -> client.get(base.replace("dead-letters", "privacy-settings")),
                (client, base) -> client.get(base.replace("dead-letters", "texts")),
                (client, base) -> client.get(base.replace("dead-letters", "interrupted-jobs")),
                (client, base) -> client.post(base.replace("dead-letters", "interrupted-jobs/sum-up/retry")),
                (client, base) -> client.get(base + "/" + dead),
                (client, base) -> client.post(base + "/" + dead + "/replay"),
                (client, base) -> client.post(base + "/" + dead + "/discard", why),
                (client, base) -> client.post(base.replace("dead-letters", "dead-letter-replays"), Map.of()));

        assertThat(calls).allSatisfy(call -> {
            assertThat(call.apply(api(), LETTERS).status()).isEqualTo(401);
            assertThat(call.apply(api().as(Tokens.withoutRoles()), LETTERS).status())
                    .isEqualTo(403);
            assertThat(call.apply(operator(), other).status()).isEqualTo(404);
        });
        assertThat(operator().get(LETTERS + "/" + UUID.randomUUID()).status()).isEqualTo(404);
        assertThat(parkedOf(dead)).isZero();
    }

    @Test
    void reportsRetentionWithItsOverridesAndProvidersWithoutCredentials() {
        var sources = environment.getPropertySources();
        sources.addLast(new MapPropertySource(
                "defaults",
                Map.of(
                        "yike.sample.keeps-notes", "30d",
                        "yike.sample.provider", "none",
                        "yike.sample.smtp.password", "hidden",
                        "yike.sample.sender-url", "https://user:hidden@sms.example:8443/send?key=hidden")));
        sources.addFirst(
                new SystemEnvironmentPropertySource("test-systemEnvironment", Map.of("YIKE_SAMPLE_KEEPSNOTES", "2d")));
        try {
            assertThat(operator().get(PRIVACY).body())
                    .contains("\"yike.sample.keeps-notes\"", "172800", "\"sms.example\"")
                    .doesNotContain("hidden", "yike.sample.provider");
        } finally {
            sources.remove("defaults");
            sources.remove("test-systemEnvironment");
        }
    }

    @Test
    void rejectsMalformedRequests() {
        UUID dead = insertDeadLetter();

        assertThat(operator().get(PRIVACY.replace("sample", "5")).status()).isEqualTo(400);
        assertThat(operator().get(TEXTS + "?language=english").status()).isEqualTo(400);
        assertThat(operator().get(LETTERS + "?limit=0").status()).isEqualTo(400);
        assertThat(operator().get(LETTERS + "?state=lost").status()).isEqualTo(400);
        assertThat(operator().get(LETTERS + "?cursor=!").code()).isEqualTo("invalid_cursor");
        assertThat(operator().get(LETTERS + "/no-id").status()).isEqualTo(400);
        assertThat(operator().post(LETTERS + "/no-id/replay").status()).isEqualTo(400);
        assertThat(operator().post(REPLAYS, Map.of("limit", 1001)).status()).isEqualTo(400);
        assertThat(operator().post(REPLAYS, Map.of("state", "discarded")).status())
                .isEqualTo(400);
        assertThat(operator().post(LETTERS + "/" + dead + "/discard", Map.of()).status())
                .isEqualTo(400);
    }

    @Test
    void refusesBodiesThatAreTooLongOrOfAnotherType() {
        String tooLong = "\"" + "x".repeat(3_000_000) + "\"";
        List<String> paths = List.of(REPLAYS, LETTERS + "/" + insertDeadLetter() + "/discard");

        assertThat(paths).allSatisfy(path -> {
            assertThat(operator().post(path, tooLong, "application/json").status())
                    .isEqualTo(413);
            assertThat(operator().post(path, "x", "text/plain").status()).isEqualTo(415);
        });
    }

    @Test
    void anImportJobShowsItsProgressAndThenItsEnd(@Autowired ImportJobs jobs) {
        Caller importer = Tokens.operator();
        String key = UUID.randomUUID().toString();
        Supplier<ApiResponse> job = () -> api().as(importer).get(IMPORT_JOBS + key);
        ImportProgress progress = new ImportProgress();
        progress.expect(5);
        progress.advance();

        assertThatThrownBy(() -> jobs.run(importer, key, progress, () -> {
                    throw new IllegalStateException("refused");
                }))
                .hasMessage("refused");
        assertThat(job.get().status()).isEqualTo(404);
        assertThat(api().as(importer).get(IMPORT_JOBS + "k".repeat(129)).status())
                .isEqualTo(400);

        jobs.run(importer, key, progress, () -> {
            await().untilAsserted(() -> assertThat(job.get().body()).contains("running", "\"done\":1", "\"total\":5"));
            return ResponseEntity.ok(Map.of("added", 2, "names", List.of("Ana")));
        });
        assertThat(job.get().json().path("summary")).hasToString("{\"added\":2}");

        jdbc.sql("UPDATE import_job SET summary = NULL, seen_at = now() - interval '1 minute' WHERE key = ?")
                .param(key)
                .update();
        assertThat(job.get().text("/state")).isEqualTo("stopped");
    }

    @TestFactory
    List<DynamicNode> allowsOnlyOperators() {
        return new AccessWalk(api())
                .on("listDeadLetters")
                .as(
                        Role.OPERATOR,
                        () -> byOperator().get(LETTERS + "?type=" + type).shows(insertDeadLetter()))
                .on("getPrivacySettings")
                .as(Role.OPERATOR, () -> byOperator().get(PRIVACY))
                .on("listAttentionCounts")
                .hasFewRows("the code fixes the kinds")
                .as(Role.SERVICE, () -> OwnersCall.by(Tokens.service()).get(ATTENTION))
                .on("listInterruptedJobs")
                .hasFewRows("the code fixes the kinds")
                .as(Role.OPERATOR, () -> byOperator().get(JOBS))
                .on("retryInterruptedJob")
                .as(Role.OPERATOR, () -> byOperator().post(JOBS + "/sum-up/retry"))
                .on("listBuiltInTexts")
                .hasFewRows("the texts come from files")
                .as(Role.OPERATOR, () -> byOperator().get(TEXTS))
                .on("getImportJob")
                .asSelf(() -> {
                    Caller importer = Tokens.caller(Role.STORE, "store:" + UUID.randomUUID());
                    jdbc.sql("INSERT INTO import_job (client, key) VALUES (?, 'a-key')")
                            .param(importer.keyScope())
                            .update();
                    return OwnersCall.by(importer).get(IMPORT_JOBS + "a-key");
                })
                .on("getDeadLetter")
                .as(Role.OPERATOR, () -> byOperator().get(LETTERS + "/" + insertDeadLetter()))
                .on("replayDeadLetters")
                .as(Role.OPERATOR, () -> byOperator().post(REPLAYS, Map.of("type", type)))
                .on("replayDeadLetter")
                .as(Role.OPERATOR, () -> byOperator().post(LETTERS + "/" + insertDeadLetter() + "/replay"))
                .on("discardDeadLetter")
                .as(
                        Role.OPERATOR,
                        () -> byOperator()
                                .post(
                                        LETTERS + "/" + insertDeadLetter() + "/discard",
                                        Map.of("reason", "mended by hand")))
                .tests();
    }

    private static OwnersCall byOperator() {
        return OwnersCall.by(Tokens.operator());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void everyDocumentedResponseAndPermissionIsTested() {
        assertThat(ContractCoverage.unseen("operations")).isEmpty();
        assertThat(AccessWalk.unseen("operations")).isEmpty();
    }

    private ApiClient api() {
        return ApiClient.of("operations", URI.create("http://127.0.0.1:" + port));
    }

    private ApiClient operator() {
        return api().as(Tokens.operator());
    }

    /// Inserts a dead letter with this test's event type and a subject that contains its ID.
    private UUID insertDeadLetter() {
        UUID id = UUID.randomUUID();
        clock.advance(Duration.ofMillis(10));
        jdbc.sql("""
                        INSERT INTO dead_letter (id, event_id, type, source, subject, body, error, died_at)
                        VALUES (:id, :id, :type, '/another-service', :subject, :body, 'it broke', :diedAt)
                        """)
                .param("id", id)
                .param("type", type)
                .param("subject", "of-" + id)
                .param("body", """
                        {"specversion":"1.0","id":"%s","source":"/another-service","type":"%s","subject":"of-%s",\
                        "time":"2026-11-23T10:00:00Z","sequence":1,"data":{}}""".formatted(id, type, id))
                .param("diedAt", Row.utc(clock.instant()))
                .update();
        return id;
    }

    private long parkedOf(UUID event) {
        return jdbc.sql("SELECT count(*) FROM parked_event WHERE event_id = ?")
                .param(event)
                .query(Long.class)
                .single();
    }

    private static Stream<UUID> ids(ApiResponse page) {
        return page.json()
                .path("items")
                .valueStream()
                .map(item -> UUID.fromString(item.path("deadLetterId").asString()));
    }
}
