@NullMarked
package io.yike.demo.city.samples;

import org.jspecify.annotations.NullMarked;
