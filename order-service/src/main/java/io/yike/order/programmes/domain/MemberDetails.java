package io.yike.order.programmes.domain;

import org.jspecify.annotations.Nullable;

/// What the office's list says about a member.
///
/// @param reference the member's number in that list
/// @param phone in E.164
/// @param household null for a household of one
/// @param subsidy for each period, in minor units
/// @param first whether the member may join a round before it opens to all
public record MemberDetails(
        String name,
        @Nullable String reference,
        @Nullable String phone,
        @Nullable String household,
        long subsidy,
        boolean first) {

    @Override
    public String toString() {
        return "MemberDetails[…]";
    }
}
