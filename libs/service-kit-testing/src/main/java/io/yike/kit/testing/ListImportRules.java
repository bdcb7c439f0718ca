package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.trace.RequestIds;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The rules of every import. A kind of list implements this in a nested test class, or [EditedListRules] if a later
/// file changes its records.
public interface ListImportRules {

    /// Returns the heading and two rows that each add a record.
    List<String> lines();

    /// Returns a further row that adds a record, for a number from 100 to 999.
    String line(int number);

    ApiClient client();

    /// Returns the path to which a file is posted, with the answers to its questions.
    String path(boolean isDryRun);

    /// Returns the stored records in a form that can be compared.
    Object stored();

    default ApiResponse upload(boolean isDryRun, List<String> lines) {
        return upload(isDryRun, String.join("\n", lines));
    }

    default ApiResponse upload(boolean isDryRun, String file) {
        return accepted(client().post(path(isDryRun), file, "text/csv"));
    }

    /// Checks the beginning of the counts `ADDED/CHANGED/UNCHANGED`, in a response that has them.
    default void assertCounts(ApiResponse report, String expected) {
        if (report.json().has("changed") && report.json().has("unchanged")) {
            assertThat(Stream.of("/added", "/changed", "/unchanged")
                            .map(report::text)
                            .collect(Collectors.joining("/")))
                    .startsWith(expected);
        }
    }

    @Test
    default void aDryRunStoresNothingAndPreviewsTheImport() {
        Object before = stored();

        ApiResponse tried = upload(true, lines());
        assertThat(stored()).isEqualTo(before);
        ApiResponse imported = upload(false, lines());

        assertCounts(tried, "2/0/0");
        assertCounts(imported, "2/0/0");
        assertThat(tried.json().at("/reading/sampleRows")).hasSize(2);
        assertThat(tried.json().path("reading")).isEqualTo(imported.json().path("reading"));
        assertThat(stored()).isNotEqualTo(before);
    }

    @Test
    default void theSameRowsChangeNothingInAnyOrderAndATotalIsSkipped() {
        List<String> lines = lines();
        upload(false, lines);
        Object before = stored();

        ApiResponse again = upload(false, List.of(lines.get(0), lines.get(2), lines.get(1), "合計,2"));

        assertCounts(again, "0/0/2");
        assertThat(again.json().at("/reading/skippedRows").findValuesAsString("reason"))
                .containsExactly("note");
        assertThat(stored()).isEqualTo(before);
    }

    @Test
    default void aColumnLeavesRowsOutButOnlyAfterItsQuestionIsAnswered() {
        List<String> lines = lines();
        String file = lines.get(0) + ",Mark\n" + lines.get(1) + ",\n" + lines.get(2) + ",private";
        String path =
                path(false) + "&columns=" + "auto,".repeat(lines.getFirst().split(",", -1).length) + "rowChoice";
        Object before = stored();

        assertThat(client().post(path, file, "text/csv").text("/fields/0/field"))
                .isEqualTo("rows");
        assertThat(stored()).isEqualTo(before);
        ApiResponse imported = accepted(client().post(path + "&rows=except:private", file, "text/csv"));

        assertThat(imported.json().at("/reading/skippedRows").findValuesAsString("reason"))
                .containsExactly("left_out");
        assertThat(imported.json().at("/reading/sampleRows")).hasSize(1);
    }

    @Test
    default void anImportLeavesAJobThatItsCallerFindsAgain() {
        String key = UUID.randomUUID().toString();
        accepted(client().withHeader("Idempotency-Key", key).post(path(false), String.join("\n", lines()), "text/csv"));

        ApiResponse job =
                client().inContract("operations").get("/v1/services/" + client().service() + "/import-jobs/" + key);

        assertThat(job.text("/state")).as(job.body()).isEqualTo("finished");
        assertThat(job.json().path("summary").values()).isNotEmpty().noneMatch(JsonNode::isContainer);
    }

    @Test
    default void tenTimesTheRowsTakeAtMostTenTimesTheStatements() {
        int few = statementsFor(100, 106);

        assertThat(statementsFor(200, 260)).isLessThanOrEqualTo(10 * few);
    }

    private int statementsFor(int first, int end) {
        String file = lines().getFirst()
                + IntStream.range(first, end)
                        .mapToObj(number -> "\n" + line(number))
                        .collect(Collectors.joining());
        String requestId = UUID.randomUUID().toString();
        RequestStatements.watch(requestId);
        ApiResponse report =
                accepted(client().withHeader(RequestIds.HEADER, requestId).post(path(false), file, "text/csv"));
        assertThat(report.json().at("/reading/skippedRows")).isEmpty();
        return RequestStatements.take(requestId).size();
    }

    private static ApiResponse accepted(ApiResponse report) {
        assertThat(report.status()).as(report.body()).isIn(200, 201);
        return report;
    }
}
