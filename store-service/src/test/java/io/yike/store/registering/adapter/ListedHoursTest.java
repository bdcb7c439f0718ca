package io.yike.store.registering.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListedHoursTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"00:00-24:00", "07:00-24:00", "22:00-02:00", "Mo,We 08:00-13:00,14:00-19:00; Sa 09:00-13:00"})
    void thePreviewShowsTheHoursThatWereRead(String hours) {
        assertThat(ListedHours.read(hours).map(ListedHours::text)).contains(hours);
    }
}
