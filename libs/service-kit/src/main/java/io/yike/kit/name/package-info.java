/// Names in two languages. Has no framework dependencies, so domain code may use it.
@NullMarked
package io.yike.kit.name;

import org.jspecify.annotations.NullMarked;
