package io.yike.recycling.imports.points;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.recycling.imports.ListedTexts;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.tables.DecimalMark;
import java.time.DayOfWeek;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListedWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Papel-Cartón | paper
            Embalagens de vidro | glass
            recycling:paper | paper
            Emballages et papiers |
            Envases | mixed
            Plastic and cans | mixed
            Grünglas | green_glass
            Čiré sklo | clear_glass
            Restafval | residual
            Lixo orgânico | organic
            Non-recyclable | residual
            可回收物 | mixed
            厨余垃圾 | organic
            Glass, paper |
            Weißglas, Grünglas |
            azul |
            """)
    void namesAMaterialOnlyIfThereIsNoDoubt(String text, @Nullable String code) {
        assertThat(PointWords.findMaterial(text)).isEqualTo(Optional.ofNullable(code));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            daily | 7 a week
            twice a week | 2 a week
            3 vezes por semana | 3 a week
            每周2次 | 2 a week
            每周一次 | 1 a week
            weekly | 1 a week
            every 3 weeks | 3 weeks
            14-täglich | 2 weeks
            Mo-Fr | 12345
            Tue & Fri | 25
            segunda-feira, quinta-feira | 14
            周一、三、五 | 135
            every 3 days | unknown
            on demand | unknown
            Daily except Sunday | unknown
            Every other Monday | unknown
            Three times weekly | unknown
            first Monday monthly | unknown
            Every Monday | 1
            每周三次 | 3 a week
            每周五次 | 5 a week
            每周三 | 3
            """)
    void readsASchedule(String text, String expected) {
        assertThat(ListedSchedules.read(text)
                        .map(schedule -> switch (schedule) {
                            case Schedule.TimesAWeek(int times) -> times + " a week";
                            case Schedule.EveryWeeks(int weeks) -> weeks + " weeks";
                            case Schedule.OnWeekdays(Set<DayOfWeek> days) ->
                                days.stream()
                                        .sorted()
                                        .map(day -> String.valueOf(day.getValue()))
                                        .collect(Collectors.joining());
                        })
                        .orElse("unknown"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            240 | Volume | 240
            2,5 | Volume | 2500
            1.100 | Volume | 1100
            1.100 l | Volume | 1100
            20 | Volume (m³) | 20000
            3000 | Volume (m³) | 3000
            3 m3 | Litres | 3000
            2 x 660L | Size | 660
            Igloo 2, 3000 L | Model | 3000
            1 100 litres | Size | 1100
            96 gal | Size | 363
            """)
    void readsAVolume(String cell, String heading, int litres) {
        assertThat(ListedTexts.litres(cell, heading, DecimalMark.POINT)).contains(litres);
    }
}
