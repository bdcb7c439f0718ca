package io.yike.tables.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.memory.BudgetExceeded;
import io.yike.memory.MemoryBudget;
import io.yike.tables.Columns;
import io.yike.tables.ReadOptions;
import io.yike.tables.UnreadableTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListMemoryTest {

    private static final ListLayout NAMES = new ListLayout() {
        @Override
        public Columns fields() {
            return new Columns(Map.of("name", List.of("name")));
        }

        @Override
        public void chooseColumns(ColumnChoice choice) {}
    };

    @TempDir
    private Path folder;

    private ListFile read(String content, int megabytes) throws IOException {
        Path file = Files.writeString(folder.resolve("list"), content);
        return new MemoryBudget((long) megabytes << 20, Duration.ZERO)
                .run(() -> ListFile.open(NAMES, new Upload(file, ReadOptions.in("PT"), Map.of(), true)));
    }

    @Test
    void countsTheCellsThatAListKeepsAndNotOnlyItsRows() throws IOException {
        String narrow = "name,note\n" + "Saw,x\n".repeat(5_000);
        String wide = "name" + ",note".repeat(200) + "\n" + ("Saw" + ",x".repeat(200) + "\n").repeat(5_000);

        assertThat(read(narrow, 32).rows()).hasSize(5_000);
        assertThatThrownBy(() -> read(wide, 32)).isInstanceOf(BudgetExceeded.class);
    }

    @Test
    void aFormatsReaderDoesNotTakeTheBudgetForDamage() {
        String page = "<table><tr><td>name</td></tr>" + ("<tr><td>" + "x".repeat(1_000) + "</td></tr>").repeat(3_000);

        assertThatThrownBy(() -> read(page, 2)).isInstanceOf(BudgetExceeded.class);
    }

    @Test
    void refusesOneHugeFeatureButReadsManySmallOnes() throws IOException {
        String feature = "{\"properties\":{\"name\":\"Gate\",\"note\":\"%s\",\"parts\":[%s{}]}}";
        String many = (feature.formatted("x".repeat(200), "") + ",").repeat(9_999) + feature.formatted("", "");

        assertThat(read("{\"features\":[" + many + "]}", 64).rows()).hasSize(10_000);
        assertThatThrownBy(() -> read("{\"features\":[" + feature.formatted("", "{},".repeat(500_000)) + "]}", 64))
                .isInstanceOf(UnreadableTable.class)
                .hasMessageContaining("1,000,000 characters");
    }
}
