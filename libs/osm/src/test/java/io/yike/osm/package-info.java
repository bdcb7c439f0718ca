@NullMarked
package io.yike.osm;

import org.jspecify.annotations.NullMarked;
