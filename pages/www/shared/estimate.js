/// Figures that come from an estimated population.

/**
 * Rounds a number of people to two digits if the population is estimated, because more digits would claim a precision
 * that the estimate does not have.
 * @param {number} people
 * @param {{isPopulationEstimated?: boolean} | null | undefined} result the response that has the number
 */
export const roundedPeople = (people, result) =>
  result?.isPopulationEstimated ? Number(people.toPrecision(2)) : people;
