/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Meals and supplies',
  none: 'You are not a member of any programme',
  noneWhy: 'The office that runs a programme keeps its list of members.',
  left: (sum, all) => `${sum} of ${all} left`,
  limited: 'Limited for each household',
  startsOn: day => `Starts on ${day}`,
  moreOn: day => `Renews on ${day}`,
  subsidyLeft: { day: 'Your subsidy left today', week: 'Your subsidy left this week' },
  goods: { day: 'Today’s menu', week: 'This week’s supplies' },
  afterSubsidy: 'Prices after subsidy',
  beyondSubsidy: 'Once the subsidy is used, you pay the full price.',
  fullPrice: 'Full price',
  ways: { delivery: 'Deliver to me', pickup: 'I will pick it up' },
  noFee: 'No fee',
  withFee: (goods, fee) => `Items ${goods} + delivery ${fee}`,
  piecesLeft: count => `${count} left for your household`,
  card: 'Your card number for the counter',
  store: 'Store',
  noGoods: 'This store has none of the items now.',
  use: name => `Order under “${name}”`,
  onlyWithout: (name, goods) => `This order is at the full price. To use ${name}, remove ${goods}.`,
  needsProgramme: (goods, name) =>
    `Without “${name}”, no store can include ${goods} in this order. Tick “${name}”, or remove the item.`,
  lessSubsidy: 'Items less subsidy',
  notOnThisDay: name => `“${name}” has no subsidy on this day of the week, so the full price applies.`,
  toMenu: 'See the week’s menu and order',
  notToday: 'No subsidy on this day of the week',
};
