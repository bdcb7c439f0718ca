/// The tour of a loan, through the resident's and the keeper's app. tour.js describes these fields.
import { texts, yuan } from './demo.js';
import { outcomesCard } from './outcomes.js';

const DEPOSIT_FEN = 10_000;
const words = texts.tours.borrow;

const values = ({ deposit }) => ({
  deposit: yuan(deposit?.amount.amount ?? DEPOSIT_FEN),
  kept: deposit?.taken?.amount ? yuan(deposit.taken.amount) : '',
});

export default {
  name: 'borrow',
  people: [
    { id: 'resident', icon: 'home', device: 'phone', lastStep: 1 },
    { id: 'keeper', icon: 'key', device: 'tablet', lastStep: 3 },
  ],
  stepCount: 3,
  steps: {
    PREPARING: { number: 1, app: 'resident' },
    BOOK: { number: 1, app: 'resident', isTurn: true },
    HOLDING_DEPOSIT: { number: 1, app: 'resident' },
    CHECK_OUT: { number: 2, app: 'keeper', isTurn: true, shows: () => 'dialog .go' },
    CHECK_IN: { number: 3, app: 'keeper', isTurn: true, shows: () => 'main .go.big' },
    RELEASING_DEPOSIT: { number: 3, app: 'resident' },
    RETURNED: { number: 4, app: 'resident', isEnd: true },
    OTHER_KIND: { number: 1, app: 'resident', isEnd: true },
    CANCELLED: { number: 1, app: 'resident', isEnd: true },
  },
  bus: {
    lanes: ['webhook', 'booking', 'city'],
    main: [
      ['booking.held', 'booking', 'webhook'],
      ['booking.confirmed', 'booking', 'webhook'],
      ['booking.started', 'booking', 'webhook'],
      ['booking.completed', 'booking', 'city'],
    ],
  },
  values,
  explanation: (facts, { number }) =>
    outcomesCard(words.explained, words.outcomes(values(facts)), [number > 1, number > 2, number > 3]),
};
