/// User journeys through the web apps, in a browser, on the whole platform.
@NullMarked
package io.yike.platformtests.pages;

import org.jspecify.annotations.NullMarked;
