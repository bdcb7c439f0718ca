package io.yike.drills.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MultiStringSearchTest {

    private final MultiStringSearch search = new MultiStringSearch(
            List.of("+8613800000000"), List.of("88 Ninghai Road, room 502", "十字路口便利店旁的小区三号楼"), List.of("480215"));

    @Test
    void findsStringsAtAnyPosition() {
        assertThat(search.in("+8613800000000")).containsExactly("+8613800000000");
        assertThat(search.in("{\"to\":\"88 Ninghai Road, room 502\"}")).containsExactly("88 Ninghai Road, room 502");
        assertThat(search.in("送到十字路口便利店旁的小区三号楼。")).containsExactly("十字路口便利店旁的小区三号楼");
        assertThat(search.in("call +8613800000001 or +861380000000")).isEmpty();
        assertThat(search.in("")).isEmpty();
    }

    @Test
    void findsAnAddressOnlyWithWholeNumbersAndWords() {
        var addresses = new MultiStringSearch(List.of(), List.of("36 Ninghai Road", "Rua Nova 1"), List.of());

        assertThat(addresses.in("Point 08, 136 Ninghai Road; 36 Ninghai Roadside; Rua Nova 12"))
                .isEmpty();
        assertThat(addresses.in("136 Ninghai Road, then 36 Ninghai Road.")).containsExactly("36 Ninghai Road");
        assertThat(addresses.in("Ana\\nRua Nova 1")).containsExactly("Rua Nova 1");
        assertThat(search.in("+86138000000007")).as("other strings").containsExactly("+8613800000000");
    }

    @Test
    void findsACodeOnlyWhereItStandsAlone() {
        assertThat(search.in("code 480215 entered")).containsExactly("480215");
        assertThat(search.in("\"code\":\"480215\"")).containsExactly("480215");
        assertThat(search.in("at 10:00:00.480215Z")).isEmpty();
        assertThat(search.in("01937f3c-6f4e-7a10-8f6b-480215480215")).isEmpty();
        assertThat(search.in("1480215")).isEmpty();
    }

    @Test
    void findsEveryAccessToken() {
        assertThat(search.in("Bearer eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJub2JvZHkifQ.c2ln"))
                .containsExactly("an access token");
    }

    /// Searching for the strings one by one would take minutes.
    @Test
    void searchesForManyStringsInOnePass() {
        MultiStringSearch many = new MultiStringSearch(
                List.of(),
                IntStream.range(0, 20_000)
                        .mapToObj(i -> "Street " + i + ", room 1")
                        .toList(),
                List.of());
        String text = "Nothing to be found in this line of a log, which is neither short nor long. ".repeat(100_000);

        assertThat(many.in(text)).isEmpty();
    }
}
