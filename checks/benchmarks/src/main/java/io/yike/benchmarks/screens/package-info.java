/// The time until a resident's page shows its content, on a slow line.
@NullMarked
package io.yike.benchmarks.screens;

import org.jspecify.annotations.NullMarked;
