@NullMarked
package io.yike.payments.tariff;

import org.jspecify.annotations.NullMarked;
