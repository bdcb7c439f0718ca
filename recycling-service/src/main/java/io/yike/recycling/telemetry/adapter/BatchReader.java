package io.yike.recycling.telemetry.adapter;

import io.yike.kit.json.Rfc3339;
import io.yike.recycling.telemetry.domain.Reading;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/// Parses a batch of readings with a streaming parser. Most bridge messages hold one reading, so parsing is nearly all
/// their cost, and the generated types with validation take several times as long. `BatchReaderTest` checks that both
/// accept the same input.
///
/// A change of the schema also needs a change here. HTTP keeps the generated types, because its batches are long and
/// its errors name fields.
final class BatchReader {

    private static final int MAX_READINGS = 5000;
    private static final double MAX_MAGNITUDE = 100_000;
    private static final long MAX_GRAMS = 1_000_000_000;

    private final JsonMapper mapper;

    BatchReader(JsonMapper mapper) {
        this.mapper = mapper;
    }

    /// The parsed body of a device's message.
    record Batch(Instant sentAt, List<Reading> readings) {}

    /// Returns empty if the body violates the API contract.
    Optional<Batch> read(byte[] body) {
        try (JsonParser parser = mapper.createParser(body)) {
            Batch batch = batch(parser);
            if (parser.nextToken() != null) {
                throw new ContractViolation();
            }
            return Optional.of(batch);
        } catch (JacksonException | DateTimeException | ContractViolation notByTheContract) {
            return Optional.empty();
        }
    }

    /// The body violates the API contract.
    private static final class ContractViolation extends Exception {

        ContractViolation() {
            super(null, null, false, false);
        }
    }

    private static Batch batch(JsonParser parser) throws ContractViolation {
        expect(parser.nextToken(), JsonToken.START_OBJECT);
        Instant sentAt = null;
        List<Reading> readings = null;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "sentAt" -> sentAt = time(parser);
                case "readings" -> readings = readings(parser);
                default -> throw new ContractViolation();
            }
        }
        expect(parser.currentToken(), JsonToken.END_OBJECT);
        if (sentAt == null || readings == null) {
            throw new ContractViolation();
        }
        return new Batch(sentAt, readings);
    }

    private static List<Reading> readings(JsonParser parser) throws ContractViolation {
        expect(parser.currentToken(), JsonToken.START_ARRAY);
        List<Reading> readings = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            readings.add(reading(parser));
            if (readings.size() > MAX_READINGS) {
                throw new ContractViolation();
            }
        }
        if (readings.isEmpty()) {
            throw new ContractViolation();
        }
        return readings;
    }

    private static Reading reading(JsonParser parser) throws ContractViolation {
        expect(parser.currentToken(), JsonToken.START_OBJECT);
        Instant measuredAt = null;
        Double fill = null;
        Long weight = null;
        Double temperature = null;
        Double tilt = null;
        Double battery = null;
        Boolean open = null;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            boolean isNull = parser.nextToken() == JsonToken.VALUE_NULL;
            switch (name) {
                case "measuredAt" -> measuredAt = time(parser);
                case "fillPercent" -> fill = isNull ? null : number(parser);
                case "weightGrams" -> weight = isNull ? null : grams(parser);
                case "temperatureCelsius" -> temperature = isNull ? null : number(parser);
                case "tiltDegrees" -> tilt = isNull ? null : number(parser);
                case "batteryPercent" -> battery = isNull ? null : number(parser);
                case "door" -> open = isNull ? null : isOpen(parser);
                default -> throw new ContractViolation();
            }
        }
        expect(parser.currentToken(), JsonToken.END_OBJECT);
        if (measuredAt == null) {
            throw new ContractViolation();
        }
        return new Reading(measuredAt, measuredAt, fill, weight, temperature, tilt, battery, open);
    }

    private static Instant time(JsonParser parser) throws ContractViolation {
        expect(parser.currentToken(), JsonToken.VALUE_STRING);
        return Rfc3339.dateTime(parser.getString()).toInstant();
    }

    private static double number(JsonParser parser) throws ContractViolation {
        @Nullable JsonToken token = parser.currentToken();
        if (token != JsonToken.VALUE_NUMBER_INT) {
            expect(token, JsonToken.VALUE_NUMBER_FLOAT);
        }
        double number = parser.getDoubleValue();
        if (!(number >= -MAX_MAGNITUDE && number <= MAX_MAGNITUDE)) {
            throw new ContractViolation();
        }
        return number;
    }

    private static long grams(JsonParser parser) throws ContractViolation {
        expect(parser.currentToken(), JsonToken.VALUE_NUMBER_INT);
        long grams = parser.getLongValue();
        if (grams < -MAX_GRAMS || grams > MAX_GRAMS) {
            throw new ContractViolation();
        }
        return grams;
    }

    private static boolean isOpen(JsonParser parser) throws ContractViolation {
        expect(parser.currentToken(), JsonToken.VALUE_STRING);
        return switch (parser.getString()) {
            case "open" -> true;
            case "closed" -> false;
            default -> throw new ContractViolation();
        };
    }

    private static void expect(@Nullable JsonToken found, JsonToken expected) throws ContractViolation {
        if (found != expected) {
            throw new ContractViolation();
        }
    }
}
