package io.yike.kit.json;

import java.time.OffsetDateTime;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/// Writes a time like [java.time.Instant#toString()]: in UTC, with 0, 3, 6 or 9 fraction digits. Jackson's
/// default omits trailing zeros, so the same time would have two formats.
final class InstantText extends StdScalarSerializer<OffsetDateTime> {

    InstantText() {
        super(OffsetDateTime.class);
    }

    @Override
    public void serialize(OffsetDateTime time, JsonGenerator json, SerializationContext context) {
        json.writeString(time.toInstant().toString());
    }
}
