package io.yike.kit.name;

import org.jspecify.annotations.Nullable;

/// A record with a [BilingualName].
public interface Named {

    BilingualName names();

    default String name() {
        return names().first();
    }

    default @Nullable String secondName() {
        return names().second();
    }
}
