/// A tariff that operators edit while the service runs, with its audit log.
@NullMarked
package io.yike.payments.tariff;

import org.jspecify.annotations.NullMarked;
