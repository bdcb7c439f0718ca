/// Steps that run after the commit that requested them, such as a call to a provider.
@NullMarked
package io.yike.kit.step;

import org.jspecify.annotations.NullMarked;
