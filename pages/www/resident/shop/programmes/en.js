/// English. The keys are those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Meals and supplies',
  none: 'You are not a member of any programme',
  noneWhy: 'The office that runs a programme keeps its list of members.',
  left: (sum, all) => `${sum} of ${all} left`,
  limited: 'Limited for each household',
  startsOn: day => `Starts on ${day}`,
  moreOn: day => `Renews on ${day}`,
  piecesLeft: count => `${count} left for your household`,
  card: 'Your card number for the counter',
  store: 'Store',
  noGoods: 'This store has none of the items now.',
  use: name => `Order under “${name}”`,
  onlyItsGoods: name => `“${name}” applies only to an order of its own items. Order the others separately.`,
  lessSubsidy: 'Items less subsidy',
};
