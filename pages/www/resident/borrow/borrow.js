/// Rooms, tools, market stalls, care slots, medicine and lockers of the neighbourhood.
import { now } from '../../shared/api.js';
import { draw } from '../../shared/draw.js';
import { recall } from '../offline.js';
import { here, later, me, open } from '../shared/frame.js';
import { followNews, known, lookAgain, renew } from '../shared/known.js';
import { canBorrow } from '../shared/offered.js';
import { findView, kindShown, nothingSharedView } from './find.js';
import { mineView } from './mine.js';

const thing = later(() => import('./thing.js'));
const booking = later(() => import('./booking.js'));
const market = later(() => import('./market.js'));
const medicine = later(() => import('./medicine.js'));
const parcels = later(() => import('./parcels.js'));

function view() {
  const [, id = '', more = ''] = here();
  const name = kindShown();
  if (name === 'thing') return thing(it => it.thingView(id));
  if (name === 'booking') return booking(it => it.bookingView(id, more));
  if (name === 'mine') return mineView();
  if (name === 'markets') return market(it => it.marketsView());
  if (name === 'market') return market(it => it.marketView(id, more));
  if (name === 'medicine') return medicine(it => (id ? it.boxView(id) : it.medicineView()));
  if (name === 'lockers') return parcels(it => it.parcelsView());
  if (name === 'collector') return parcels(it => it.collectorView(id, more));
  if (name === 'send') return parcels(it => it.sendView(id, more));
  return canBorrow() === false ? nothingSharedView() : findView(name === 'tools' || name === 'care' ? name : 'rooms');
}

/** @returns {import('../../types.js').Booking | undefined} that is looked at */
const current = () => (here()[0] === 'booking' ? known(`/v1/bookings/${here()[1]}`) : undefined);

/** Whether something on the page counts down. */
const isTicking = () => current()?.state === 'held' || Date.parse(recall('medicine')?.validUntil ?? '') > now();

open(view, () => {
  if (me.isAgent) lookAgain(10_000);
  else followNews(`resident:${me.id}`, ['booking.*', 'cell.*', 'medicine.*']);
  setInterval(() => {
    if (isTicking()) draw();
    // Nobody tells that a payment was refused.
    if (!document.hidden && current()?.payments?.some(each => each.state === 'pending')) renew(`/v1/bookings/${here()[1]}`);
  }, 5000);
});
