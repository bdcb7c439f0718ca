package io.yike.demo.city.district;

/// A simulated household that places orders.
///
/// @param phone in E.164 format, from an unassigned range
public record Household(Name name, String phone, Address address) {

    /// A copy whose name and address are only in that language.
    public Household in(String language) {
        return new Household(
                new Name(name.in(language), name.in(language)),
                phone,
                new Address(address.in(language), address.street(), address.point()));
    }
}
