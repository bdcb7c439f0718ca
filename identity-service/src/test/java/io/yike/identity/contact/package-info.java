@NullMarked
package io.yike.identity.contact;

import org.jspecify.annotations.NullMarked;
