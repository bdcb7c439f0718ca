package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// The further rule of a list whose records both people and later files change.
public interface EditedListRules extends ListImportRules {

    /// Returns a value of the first row, and a new one for that field.
    List<String> values();

    /// Edits the first row's record, and removes or erases the second's or a part of it, where that is possible.
    void decideByHand();

    @Test
    default void anOldFileUndoesNoDecisionButANewValueApplies() {
        upload(false, lines());
        Object imported = stored();
        decideByHand();
        Object decided = stored();
        assertThat(decided).isNotEqualTo(imported);

        assertCounts(upload(false, lines()), "0/0/");
        assertThat(stored()).isEqualTo(decided);

        List<String> changed = lines().stream()
                .map(line -> line.replace(values().get(0), values().get(1)))
                .toList();
        assertCounts(upload(false, changed), "0/1/");
        assertThat(stored()).isNotEqualTo(decided);
    }
}
