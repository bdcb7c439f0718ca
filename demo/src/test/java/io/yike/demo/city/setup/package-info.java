@NullMarked
package io.yike.demo.city.setup;

import org.jspecify.annotations.NullMarked;
