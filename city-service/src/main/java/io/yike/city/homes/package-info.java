/// Finds the homes in an OpenStreetMap extract, and groups them into gaps, cells and candidate sites.
@NullMarked
package io.yike.city.homes;

import org.jspecify.annotations.NullMarked;
