package io.yike.benchmarks.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.osm.ExtractWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class AddressesBenchTest {

    @Test
    void countsAHouseThatSharesItsNumberWithADistantOneAsNotFirst(@TempDir Path folder) throws IOException {
        Map<String, String> house = Map.of("addr:street", "Rua de São João", "addr:housenumber", "4");
        Path extract = new ExtractWriter()
                .node(house, 41.140, -8.61)
                .node(house, 41.141, -8.61)
                .node(Map.of("addr:housenumber", "9"), 41.142, -8.61)
                .write(folder.resolve("city.osm.pbf"));
        StringWriter out = new StringWriter();

        int exitCode = new CommandLine(new AddressesBench())
                .setOut(new PrintWriter(out))
                .execute(extract.toString(), "--addresses", "200", "--rounds", "4");

        assertThat(exitCode).isZero();
        assertThat(out.toString())
                .contains("2 house numbers with a street; 1 more", "reverse lookup")
                .containsPattern("without accents +50.0 % +100.0 %");
    }
}
