/// `yike fuzz`: generates invalid requests from the contracts, and checks that the responses conform to them.
@NullMarked
package io.yike.drills.fuzz;

import org.jspecify.annotations.NullMarked;
