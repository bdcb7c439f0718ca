package io.yike.kit.text;

import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/// Validates `@Size` of text in code points (see [Characters]). It is registered in `META-INF/services`,
/// and for a `String` takes precedence over the built-in `CharSequence` validator.
public final class SizeInCharacters implements ConstraintValidator<Size, String> {

    private int min;
    private int max;

    @Override
    public void initialize(Size size) {
        min = size.min();
        max = size.max();
    }

    @Override
    public boolean isValid(@Nullable String text, ConstraintValidatorContext context) {
        if (text == null) {
            return true;
        }
        int count = Characters.count(text);
        return min <= count && count <= max;
    }
}
