/// The facts of the city, for the pages.
@NullMarked
package io.yike.gateway.city;

import org.jspecify.annotations.NullMarked;
