/// Keeps one trace from the first request to the last effect, across the broker and deferred work.
@NullMarked
package io.yike.kit.trace;

import org.jspecify.annotations.NullMarked;
