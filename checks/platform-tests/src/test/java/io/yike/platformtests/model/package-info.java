/// Runs random histories of orders against the services, and compares the outcome with a model of the promises.
@NullMarked
package io.yike.platformtests.model;

import org.jspecify.annotations.NullMarked;
