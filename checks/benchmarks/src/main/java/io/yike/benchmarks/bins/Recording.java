package io.yike.benchmarks.bins;

import io.yike.benchmarks.InvalidInputException;
import io.yike.recycling.forecast.Level;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.zip.GZIPInputStream;

/// The readings of one real sensor, oldest first.
record Recording(String material, List<Level> readings) {

    private static final String HEADING = "sensor,material,minutes,fill";

    /// Reads a file in the format of `benchmarks/README.md`.
    static List<Recording> read(Path file) throws IOException {
        List<String> lines = file.toString().endsWith(".gz") ? unpackedLines(file) : InvalidInputException.lines(file);
        if (lines.size() < 2 || !lines.getFirst().equals(HEADING)) {
            throw new InvalidInputException(file, 1, "must be " + HEADING + ", followed by readings");
        }
        List<Recording> recordings = new ArrayList<>();
        Instant at = Instant.EPOCH;
        for (int line = 1; line < lines.size(); line++) {
            String[] cells = lines.get(line).split(",", -1);
            try {
                if (!cells[0].isEmpty()) {
                    recordings.add(new Recording(cells[1], new ArrayList<>()));
                    at = Instant.EPOCH;
                }
                at = at.plus(Duration.ofMinutes(Integer.parseUnsignedInt(cells[2])));
                recordings.getLast().readings.add(new Level(at, Double.parseDouble(cells[3])));
            } catch (NumberFormatException | IndexOutOfBoundsException | NoSuchElementException _) {
                throw new InvalidInputException(file, line + 1, "is no reading of a sensor");
            }
        }
        return recordings;
    }

    private static List<String> unpackedLines(Path file) throws IOException {
        try (InputStream bytes = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException unreadable) {
            throw new InvalidInputException(
                    file, "cannot be unpacked (" + unreadable.getClass().getSimpleName() + ")");
        }
    }
}
