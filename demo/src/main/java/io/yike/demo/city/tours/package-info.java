/// The guided tours.
@NullMarked
package io.yike.demo.city.tours;

import org.jspecify.annotations.NullMarked;
