/// The tour of a drop-off, through the resident's app, a bin and the crew's app. tour.js describes these fields.
import { weight } from '/0/shared/weights.js';
import { binPanel } from './bin.js';
import { texts, yuan } from './demo.js';
import { outcomesCard } from './outcomes.js';

const words = texts.tours.recycle;

const values = ({ grams, weighed, stopsBefore, kilogramsInside }) => ({
  weight: weight(weighed?.grams ?? grams),
  credit: weighed ? yuan(weighed.creditFen) : '',
  stopsBefore,
  kilograms: kilogramsInside,
});

export default {
  name: 'recycle',
  people: [
    { id: 'resident', icon: 'home', device: 'phone', lastStep: 1 },
    {
      id: 'bin',
      icon: 'again',
      device: 'phone',
      lastStep: 3,
      panel: ({ bin, grams, weighed }) => binPanel(bin, { grams, weighed }),
    },
    { id: 'crew', icon: 'truck', device: 'phone', lastStep: 5 },
  ],
  stepCount: 5,
  steps: {
    PREPARING: { number: 1, app: 'resident' },
    GET_CODE: { number: 1, app: 'resident', isTurn: true, shows: () => '.actions .go' },
    ENTER_CODE: { number: 2, app: 'bin', isTurn: true },
    PUT_IN: { number: 3, app: 'bin', isTurn: true },
    PLANNING_ROUTE: { number: 4, app: 'bin' },
    EARLIER_STOPS: { number: 4, app: 'crew', isTurn: true, shows: () => '.later .chip' },
    ARRIVE: { number: 4, app: 'crew', isTurn: true },
    EMPTY_BIN: { number: 5, app: 'crew', isTurn: true, shows: () => 'main .go.big' },
    EMPTIED: { number: 6, app: 'resident', isEnd: true },
    OTHER_KIND: { number: 1, app: 'resident', isEnd: true },
  },
  bus: {
    lanes: ['webhook', 'recycling', 'city'],
    main: [
      ['recycling.weigh_in_credited', 'recycling', 'city'],
      ['recycling.route_changed', 'recycling', 'webhook'],
      ['recycling.stop_finished', 'recycling'],
    ],
  },
  values,
  explanation: (facts, step) =>
    outcomesCard(words.explained, words.outcomes(values(facts)), [
      step.number > 3,
      step.number > 3 && step.app !== 'bin',
      step.number > 5,
    ]),
};
