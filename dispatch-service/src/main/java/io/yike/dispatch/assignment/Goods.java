package io.yike.dispatch.assignment;

/// What is in a bag, as far as it decides who can bring it, and how soon.
///
/// @param cold whether it has to stay cold: a minute outside a cool box weighs more than one in it
/// @param urgency how many times its recipient's waiting counts: 1 for most, more for medicine
public record Goods(int millilitres, int grams, boolean cold, int urgency) {

    public static final Goods PLAIN = new Goods(0, 0, false, 1);

    public Goods {
        if (millilitres < 0 || grams < 0 || urgency < 1) {
            throw new IllegalArgumentException("The size and urgency of goods must be at least 1");
        }
    }
}
