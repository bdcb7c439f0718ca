/// The HTTP API of applications, and the clients of store-service and dispatch-service.
@NullMarked
package io.yike.identity.application.adapter;

import org.jspecify.annotations.NullMarked;
