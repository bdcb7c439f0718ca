/// Tests of the whole platform, run from the jars of this build.
@NullMarked
package io.yike.platformtests;

import org.jspecify.annotations.NullMarked;
