/// The city's delivery fee, cancellation terms and payment methods.
@NullMarked
package io.yike.order.tariff;

import org.jspecify.annotations.NullMarked;
