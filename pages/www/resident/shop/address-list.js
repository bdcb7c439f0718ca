/// The saved delivery addresses. `#/door/me`, `#/door/home` and `#/door/shop` were opened from those pages, and return
/// there.
import { texts } from '../../shared/address-form/texts.js';
import './sheet-styles.js';
import { html, icon, nothing, showToast } from '../../shared/render.js';
import { formatPhone } from '../../shared/phone.js';
import { goTo, routeParts } from '../shared/frame.js';
import { chooseDelivery, pieceCount } from './basket.js';
import { texts as checkoutTexts } from './checkout/texts.js';
import { currentAddress, savedAddresses, removeAddress, useAddress } from './addresses.js';
import { goToNextStep, isStepByStep } from './steps.js';

/** @typedef {import('./addresses.js').SavedAddress} SavedAddress */

/** @param {SavedAddress} saved */
function choose(saved) {
  useAddress(saved);
  const from = routeParts()[1];
  if (from !== 'me') chooseDelivery();
  if (from === 'home') location.assign('/resident/');
  else if (!from && pieceCount()) goToNextStep('door');
  else if (from !== 'me') goTo('');
}

/** @param {SavedAddress} saved */
function remove(saved) {
  removeAddress(saved);
  showToast(texts.removed, () => useAddress(saved));
}

/** @param {SavedAddress} saved */
const isCurrent = saved => saved.address === currentAddress()?.address;

/** @param {SavedAddress} saved */
const label = saved =>
  html`<span class="grow"
    ><b>${saved.address}</b><small>${saved.name} · <span class="phone">${formatPhone(saved.phone)}</span></small></span
  >`;

/**
 * The checkout's question in large text, with the current address chosen.
 * @returns {import('../shared/frame.js').View}
 */
const questionView = () => ({
  title: texts.addresses,
  back: '#/',
  content: html`<h2 class="say">${checkoutTexts.whereTo}</h2>
    <ul class="stack">
      ${savedAddresses().map(
        saved =>
          html`<li>
            <button
              class="choice door ${isCurrent(saved) ? 'state' : ''}"
              aria-pressed=${String(isCurrent(saved))}
              @click=${() => choose(saved)}
            >
              ${label(saved)}
            </button>
          </li>`,
      )}
    </ul>
    <a class="button plain" href="#/new-door">${icon('plus')}${texts.add}</a>
    ${currentAddress() ? html`<button class="go big end" @click=${() => goToNextStep('door')}>${checkoutTexts.next}</button>` : nothing}`,
});

/** @param {SavedAddress} saved */
const row = saved =>
  html`<li>
    <button class="grow plain door" @click=${() => choose(saved)}>
      ${icon('home')}${label(saved)}${isCurrent(saved) ? html`<span class="chip">${texts.current}</span>` : nothing}
    </button>
    <button class="plain square" aria-label=${texts.remove(saved.address)} @click=${() => remove(saved)}>
      ${icon('close')}
    </button>
  </li>`;

export function addressListView() {
  const from = routeParts()[1] ?? '';
  if (isStepByStep() && !from && pieceCount()) return questionView();
  return {
    title: texts.addresses,
    back: from === 'me' ? '/resident/me/' : from === 'home' ? '/resident/' : !from && pieceCount() ? '#/basket' : '#/',
    content: html`<ul class="card list">
        ${savedAddresses().map(row)}
      </ul>
      <a class="button" href="#/new-door${from && `/${from}`}">${icon('plus')}${texts.add}</a>`,
  };
}
