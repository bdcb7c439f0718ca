@NullMarked
package io.yike.payments.refund;

import org.jspecify.annotations.NullMarked;
