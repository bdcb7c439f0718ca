package io.yike.csv;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CsvTest {

    @Test
    void quotesCellsThatASpreadsheetWouldMisread() {
        assertThat(Csv.header("a", "b,c", "say \"x\"")).isEqualTo("\uFEFFa,\"b,c\",\"say \"\"x\"\"\"\r\n");
        assertThat(Csv.row("=1+1", null, "-2", -2)).isEqualTo("'=1+1,,'-2,-2\r\n");
    }

    @Test
    void keepsBarcodesFromBecomingNumbers() {
        assertThat(Csv.row(Csv.verbatim("0692"), Csv.verbatim("692"), Csv.verbatim("=1")))
                .isEqualTo("\"=\"\"0692\"\"\",692,'=1\r\n");
    }

    @Test
    void writesAmountsWithTheDecimalsOfTheirCurrency() {
        assertThat(Csv.row(Csv.major(-350, "EUR"), Csv.major(350, "JPY"), Csv.major(350, "KWD")))
                .isEqualTo("-3.50,350,0.350\r\n");
    }

    @Test
    void escapesAFormulaWhereASpreadsheetMaySplitACell() {
        assertThat(Csv.row("Ana;=1+1", "a; @b;-c", "a\t+1", "1 × tea; 2 × rice"))
                .isEqualTo("Ana;'=1+1,a;' @b;'-c,a\t'+1,1 × tea; 2 × rice\r\n");
        assertThat(Csv.row("a\n=1", "a;\"=1")).isEqualTo("\"a\n'=1\",\"a;'\"\"=1\"\r\n");
    }
}
