/// Whether the store is open, as the header shows it.
import { formatEnd, unlessToday } from '../shared/end-time.js';
import { storeState } from './store-state.js';
import { texts } from './texts.js';

/** The short availability label in the header. */
export function stateName() {
  const availability = storeState.availability;
  if (!availability) return '…';
  if (availability.standing) return texts.states[availability.standing === 'retired' ? 'retired' : 'suspended'];
  if (availability.state === 'open') return availability.openNow ? texts.states.open : texts.outsideHours;
  return availability.until
    ? texts.stateUntil(texts.states[availability.state], formatEnd(availability.until, unlessToday))
    : texts.states[availability.state];
}

export const isOpen = () => storeState.availability?.state === 'open' && storeState.availability.openNow;
