package io.yike.tables.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.yike.tables.Columns;
import io.yike.tables.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A kind of list that brings only its fields and its words: the tools of a lending library.
class ToolListTest {

    private static final Columns FIELDS =
            new Columns(Map.of("name", List.of("tool"), "label", List.of("tag"), "site", List.of("branch")));
    private static final Hint LABEL = Hint.of(List.of("asset*", "inventory no"));

    private static final String LIST = """
            Branch,Thing,Asset-ID,Notes
            Required,Required,Optional,Optional
            North,Cordless drill,T-1,
            North,Step ladder,T-2,Wobbles
            South,Cordless drill,T-3,
            South,Step ladder,T-4,
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private static final ListLayout TOOLS = new ListLayout() {
        @Override
        public Columns fields() {
            return FIELDS;
        }

        @Override
        public void chooseColumns(ColumnChoice choice) {
            choice.take("label", column -> column.hints(LABEL));
            choice.take("name", _ -> true, column -> column.wordShare() * column.filledShare());
        }
    };

    @Test
    void readsTheChosenBranchWithoutTheTemplatesRows() throws IOException {
        assertThat(read(Map.of("branch", "South"))).containsExactly("Cordless drill T-3", "Step ladder T-4");
    }

    @Test
    void namesTheAnswersThatARequestLacks() {
        assertThatExceptionOfType(UnclearList.class)
                .isThrownBy(() -> read(Map.of()))
                .withMessageEndingWith("Set branch to one of: *, North, South");
    }

    private List<String> read(Map<String, String> answers) throws IOException {
        Path path = Files.writeString(folder.resolve("tools.csv"), LIST);
        try (ListFile file = ListFile.open(TOOLS, new Upload(path, ReadOptions.in("US"), answers, false))) {
            return file.rows().stream()
                    .map(row -> ListFile.cell(row, "name") + " " + ListFile.cell(row, "label"))
                    .toList();
        }
    }
}
