/// Creates the demo city through the API.
@NullMarked
package io.yike.demo.city.setup;

import org.jspecify.annotations.NullMarked;
