/// The city's name, logo, colour and help phone, as an operator has saved them at identity-service.
@NullMarked
package io.yike.gateway.brand;

import org.jspecify.annotations.NullMarked;
