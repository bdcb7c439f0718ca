/// Applications to join as a store or courier.
@NullMarked
package io.yike.identity.application;

import org.jspecify.annotations.NullMarked;
