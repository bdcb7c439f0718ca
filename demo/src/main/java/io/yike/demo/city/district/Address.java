package io.yike.demo.city.district;

import io.yike.travel.Coordinate;

/// A house on a street or a building of an estate.
///
/// @param text in Chinese, e.g. `禾风大道88号`
/// @param street the name of the street or estate, in Chinese
/// @param english e.g. `88 Hefeng Avenue`
public record Address(String text, String street, Coordinate point, String english, String englishStreet) {

    /// An address that is the same in both languages.
    public Address(String text, String street, Coordinate point) {
        this(text, street, point, text, street);
    }

    static Address onStreet(PlaceName street, int number, Coordinate point) {
        return new Address(street.zh() + number + "号", street.zh(), point, number + " " + street.en(), street.en());
    }

    static Address inEstate(PlaceName estate, int building, Coordinate point) {
        return new Address(
                estate.zh() + building + "号楼", estate.zh(), point, estate.en() + ", Building " + building, estate.en());
    }

    /// The address in this computer's language, for a field that has no second language, such as a recipient's address.
    public String local() {
        return new Name(text, english).local();
    }

    public String in(String language) {
        return new Name(text, english).in(language);
    }

    /// The address of a flat in this building.
    public Address room(int number) {
        return new Address(text + number + "室", street, point, english + ", Room " + number, englishStreet);
    }
}
