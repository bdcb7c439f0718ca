/// Meal subsidies and emergency rations: programmes, their members, and what each has used.
@NullMarked
package io.yike.order.programmes;

import org.jspecify.annotations.NullMarked;
