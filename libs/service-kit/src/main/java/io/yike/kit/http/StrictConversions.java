package io.yike.kit.http;

import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;

/// Makes conversion failures final. After a [ConversionFailedException], Spring's data binder tries its own
/// conversion, which matches enum constants by Java name and turns an empty string into null.
final class StrictConversions implements ConversionService {

    private final ConversionService conversions;

    StrictConversions(ConversionService conversions) {
        this.conversions = conversions;
    }

    @Override
    public boolean canConvert(@Nullable Class<?> from, Class<?> to) {
        return conversions.canConvert(from, to);
    }

    @Override
    public boolean canConvert(@Nullable TypeDescriptor from, TypeDescriptor to) {
        return conversions.canConvert(from, to);
    }

    @Override
    public <T> @Nullable T convert(@Nullable Object source, Class<T> to) {
        try {
            return conversions.convert(source, to);
        } catch (ConversionFailedException refused) {
            throw new IllegalArgumentException(refused);
        }
    }

    @Override
    public @Nullable Object convert(@Nullable Object source, @Nullable TypeDescriptor from, TypeDescriptor to) {
        try {
            return conversions.convert(source, from, to);
        } catch (ConversionFailedException refused) {
            throw new IllegalArgumentException(refused);
        }
    }
}
