package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The rules of every import. A kind of list implements this in a nested test class.
public interface ListImportRules {

    /// Returns the heading and two rows that each add a record. The first row has the first of [#values].
    List<String> lines();

    /// Returns the value that [#decideByHand] replaces, and a third value for that field.
    List<String> values();

    /// Uploads a file, with the answers to its questions.
    ApiResponse upload(boolean isDryRun, String file);

    /// Returns the stored records in a form that can be compared.
    Object stored();

    /// Edits the first row's record, and removes or erases the second's or a part of it, where that is possible.
    void decideByHand();

    @Test
    default void aDryRunStoresNothingAndPreviewsTheImport() {
        Object before = stored();

        ApiResponse tried = upload(true, file(lines()));
        assertThat(stored()).isEqualTo(before);
        ApiResponse imported = upload(false, file(lines()));

        assertThat(counts(tried)).isEqualTo(counts(imported)).isEqualTo("2/0/0");
        assertThat(tried.json().path("reading")).isEqualTo(imported.json().path("reading"));
        assertThat(stored()).isNotEqualTo(before);
    }

    @Test
    default void theSameRowsChangeNothingInAnyOrderAndATotalIsSkipped() {
        List<String> lines = lines();
        counts(upload(false, file(lines)));
        Object before = stored();

        ApiResponse again = upload(false, file(List.of(lines.get(0), lines.get(2), lines.get(1), "合計,2")));

        assertThat(counts(again)).isEqualTo("0/0/2");
        assertThat(again.json().at("/reading/skippedRows").findValuesAsString("reason"))
                .containsExactly("note");
        assertThat(stored()).isEqualTo(before);
    }

    @Test
    default void anOldFileUndoesNoDecisionButANewValueApplies() {
        String file = file(lines());
        counts(upload(false, file));
        Object imported = stored();
        decideByHand();
        Object decided = stored();
        assertThat(decided).isNotEqualTo(imported);

        assertThat(counts(upload(false, file))).startsWith("0/0/");
        assertThat(stored()).isEqualTo(decided);

        assertThat(counts(upload(false, file.replace(values().get(0), values().get(1)))))
                .startsWith("0/1/");
        assertThat(stored()).isNotEqualTo(decided);
    }

    private static String file(List<String> lines) {
        return String.join("\n", lines);
    }

    private static String counts(ApiResponse report) {
        assertThat(report.status()).as(report.body()).isEqualTo(200);
        return Stream.of("/added", "/changed", "/unchanged").map(report::text).collect(Collectors.joining("/"));
    }
}
