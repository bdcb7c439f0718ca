/// An order's discount as a row of a bill, below the lines at their full prices.

/**
 * The part of a coupon, subsidy or discount that falls on the packed goods, in minor units.
 * @param {import('../types.js').Order} order
 */
export const discountOf = ({ coupon, discount, lines }) =>
  coupon || discount?.amount
    ? lines
        .flatMap(line => [line.filled ?? line, line.substitute])
        .reduce((sum, part) => sum + (part?.total ? part.unitPrice.amount * part.quantity - part.total.amount : 0), 0)
    : 0;
