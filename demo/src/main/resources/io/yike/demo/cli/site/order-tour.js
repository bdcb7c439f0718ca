/// The tour of one order, through the resident's, the store's and the courier's app. tour.js describes these fields.
import { html } from '/0/shared/render.js';
import { names, texts } from './demo.js';
import { storesMap, whyCard } from './stores.js';

const offerButton = ({ offerId }) => `[aria-labelledby$="${offerId}"] .go`;
const codePad = () => '.pad';

export default {
  name: 'order',
  people: [
    { id: 'resident', icon: 'home', device: 'phone', lastStep: 1 },
    { id: 'clerk', icon: 'shop', device: 'tablet', lastStep: 4 },
    { id: 'courier', icon: 'scooter', device: 'phone', lastStep: 6 },
  ],
  stepCount: 6,
  // `map`: the map covers the tablet.
  steps: {
    PREPARING: { number: 1, app: 'resident', map: 'stores' },
    ORDER: { number: 1, app: 'resident', map: 'stores', isTurn: true, shows: () => 'section.card .bill' },
    ROUTING: { number: 2, app: 'clerk', map: 'stores' },
    ACCEPT_ORDER: { number: 2, app: 'clerk', isTurn: true, shows: offerButton },
    FINDING_COURIER: { number: 3, app: 'courier' },
    ACCEPT_DELIVERY: { number: 3, app: 'courier', isTurn: true, shows: () => 'main .go.big' },
    PACK: { number: 4, app: 'clerk', isTurn: true, shows: offerButton },
    OTHER_STORE: { number: 4, app: 'clerk', map: 'stores' },
    OTHER_COURIER: { number: 5, app: 'resident' },
    PICK_UP: { number: 5, app: 'courier', isTurn: true, shows: codePad },
    RIDING: { number: 6, app: 'courier', map: 'ride' },
    HAND_OVER: { number: 6, app: 'courier', map: 'ride', isTurn: true, shows: codePad },
    DELIVERED: { number: 7, app: 'resident', map: 'ride', isEnd: true },
    OTHER_KIND: { number: 1, app: 'resident', map: 'stores', isEnd: true },
    CANCELLED: { number: 1, app: 'resident', map: 'stores', isEnd: true },
  },
  bus: {
    lanes: ['store', 'order', 'dispatch'],
    main: [
      ['order.placed', 'order', 'store'],
      ['store.offer_made', 'store', 'order'],
      ['store.offer_accepted', 'store', 'order'],
      ['order.accepted', 'order', 'dispatch'],
      ['delivery.assigned', 'dispatch', 'order'],
      ['store.order_ready', 'store', 'order'],
      ['order.ready', 'order', 'dispatch'],
      ['delivery.picked_up', 'dispatch', 'order'],
      ['delivery.delivered', 'dispatch', 'order'],
      ['order.completed', 'order', 'store'],
    ],
  },
  values: facts => facts,
  explanation: ({ candidates }) => whyCard(candidates),
  cover(person, step, facts) {
    if (person !== 'clerk' || !step.map) return undefined;
    const [title, text] = texts.tours.order.captions[step.number > 6 ? 'delivered' : step.map](names);
    return html`${storesMap(facts, step.map === 'ride')}
      <p class="caption"><b>${title}</b><small>${text}</small></p>`;
  },
  operatorQuery: orderId => `order=${orderId}`,
};
