/// Production checks: a service does not start with missing, default or weak secrets.
@NullMarked
package io.yike.kit.production;

import org.jspecify.annotations.NullMarked;
