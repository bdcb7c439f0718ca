/// The gap map: walks from single homes, named gaps, and a population that is estimated from the map.
@NullMarked
package io.yike.city.gaps;

import org.jspecify.annotations.NullMarked;
