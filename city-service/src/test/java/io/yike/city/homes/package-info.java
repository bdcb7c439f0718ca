@NullMarked
package io.yike.city.homes;

import org.jspecify.annotations.NullMarked;
