/// Authentication: token validation, and the caller's roles and parties.
@NullMarked
package io.yike.kit.security;

import org.jspecify.annotations.NullMarked;
