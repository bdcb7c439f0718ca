/// Sample data, which gives each role that a visitor can take something to do.
@NullMarked
package io.yike.demo.city.samples;

import org.jspecify.annotations.NullMarked;
