/// The HTTP API of the help phone.
@NullMarked
package io.yike.identity.help.adapter;

import org.jspecify.annotations.NullMarked;
