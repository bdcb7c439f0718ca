/// Which recycling services the city has set up, and what the others lack.
@NullMarked
package io.yike.recycling.setup;

import org.jspecify.annotations.NullMarked;
