/// One-time links that give a person a login and a role.
@NullMarked
package io.yike.identity.invitation;

import org.jspecify.annotations.NullMarked;
