/// The API and deadlines of rounds, and their requests to store-service.
@NullMarked
package io.yike.order.rounds.adapter;

import org.jspecify.annotations.NullMarked;
