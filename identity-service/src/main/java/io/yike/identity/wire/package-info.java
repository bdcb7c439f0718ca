/// Checks and problem responses that several controllers share.
@NullMarked
package io.yike.identity.http;

import org.jspecify.annotations.NullMarked;
