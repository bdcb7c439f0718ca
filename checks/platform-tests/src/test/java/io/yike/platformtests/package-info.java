/// Tests of the whole platform, run from the jars of this build.
@NullMarked
package io.yike.platform;

import org.jspecify.annotations.NullMarked;
