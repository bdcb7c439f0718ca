/// How a delivery is handed over: in person, left at the door, or put into a locker nearby.
import { distance } from '../../../shared/distance.js';
import { html, icon, nothing } from '../../../shared/render.js';
import { cachedFullList } from '../../shared/cache.js';
import { canPayOnline } from '../../shared/wallet.js';
import { basket, saveBasket, isPrepaid } from '../basket.js';
import { currentAddress } from '../addresses.js';
import { closeSheet, sheetWithClose } from '../sheets.js';
import { texts } from './texts.js';

/** @typedef {import('../basket.js').Locker} Locker */
/** @typedef {import('../../../types.js').Facility} Facility */

/** The maximum distance to an offered locker: about as far as a person carries a bag. */
const MAX_LOCKER_METRES = 1500;

/**
 * Returns the lockers near the address that have a free cell.
 * @returns {(Locker & {metres: number})[]}
 */
function lockers() {
  const point = currentAddress()?.point;
  if (!point) return [];
  /** @type {Facility[]} */
  const facilities = cachedFullList('/v1/facilities?has=free_cell');
  return facilities
    .map(({ facilityId, name, location: at }) => ({
      facilityId,
      name,
      metres: distance(point, at),
    }))
    .filter(({ metres }) => metres < MAX_LOCKER_METRES)
    .sort((one, other) => one.metres - other.metres)
    .slice(0, 3);
}

/** Whether the buyer can prepay, which is required for leaving the order at the door or in a locker. */
export const hasHandOverChoice = () => canPayOnline() || basket.method === 'credit';

export const handOverName = () => basket.locker?.name ?? (basket.isLeft ? texts.leaveAtDoor : texts.inPerson);

/**
 * @param {Locker | null} locker
 * @param {boolean} isLeft
 */
function choose(locker, isLeft) {
  Object.assign(basket, { locker, isLeft });
  if (locker || isLeft)
    Object.assign(basket, { method: isPrepaid() ? basket.method : 'provider', isMethodChosen: true });
  saveBasket();
  closeSheet();
}

/**
 * @param {string} iconName
 * @param {string} name
 * @param {string} hint
 * @param {Locker | null} locker
 * @param {boolean} isLeft
 */
function option(iconName, name, hint, locker, isLeft) {
  const isChosen = basket.locker?.facilityId === locker?.facilityId && basket.isLeft === isLeft;
  return html`<li>
    <button
      class="choice ${isChosen ? 'state' : ''}"
      aria-pressed=${String(isChosen)}
      @click=${() => choose(locker, isLeft)}
    >
      ${icon(iconName)}<span class="grow">${name}${hint ? html`<small>${hint}</small>` : nothing}</span>
    </button>
  </li>`;
}

export const handOverSheet = () =>
  sheetWithClose(
    texts.handOver,
    html`<h2>${texts.handOver}</h2>
      <ul class="stack">
        ${option('user', texts.inPerson, '', null, false)}${option(
          'home',
          texts.leaveAtDoor,
          texts.prepaidOnly,
          null,
          true,
        )}
        ${lockers().map(({ facilityId, name, metres }) =>
          option(
            'box',
            texts.intoLocker,
            `${name} · ${texts.metres(Math.round(metres / 10) * 10)} · ${texts.prepaidOnly}`,
            { facilityId, name },
            false,
          ),
        )}
      </ul>`,
  );
