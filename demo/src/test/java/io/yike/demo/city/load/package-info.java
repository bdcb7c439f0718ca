@NullMarked
package io.yike.demo.city.load;

import org.jspecify.annotations.NullMarked;
