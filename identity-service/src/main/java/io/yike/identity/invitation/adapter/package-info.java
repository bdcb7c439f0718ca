/// The HTTP API of invitations.
@NullMarked
package io.yike.identity.invitation.adapter;

import org.jspecify.annotations.NullMarked;
