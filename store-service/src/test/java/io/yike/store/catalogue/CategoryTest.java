package io.yike.store.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CategoryTest {

    @ParameterizedTest
    @ValueSource(strings = {"无", "（无）", "未分类", "无/无", "-", " ", "N/A", "#N/A", "None", "0", "00", "Não definido"})
    void aPlaceholderIsNoCategory(String text) {
        assertThat(Category.of(text).isPlaceholder()).isTrue();
        assertThat(Category.of(text).isReadable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"无糖食品", "其他", "Non-food", "3C", "100", "🍎"})
    void aSimilarNameIsACategory(String text) {
        assertThat(Category.of(text).name()).isEqualTo(text);
    }

    @Test
    void aPlaceholderGivesWayToTheLevelBelowIt() {
        assertThat(Category.of("默认分类 > 饮料").id()).isEqualTo("drinks");
    }
}
