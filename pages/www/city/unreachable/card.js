/// The stores or facilities that no alert reaches while their pages are closed.
import { requestJson } from '../../shared/api.js';
import { formatPhone } from '../../shared/phone.js';
import { nameOf } from '../../shared/names.js';
import { polledByKey } from '../../shared/polling.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { recordLink } from '../lists.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/alerts/status.js').Schemas['UnreachablePartyList']} UnreachableParties */

/** @type {(kind: string) => import('../../shared/polling.js').Polled<UnreachableParties>} */
const unreachable = polledByKey(
  kind => requestJson('GET', `/v1/unreachable-parties?kind=${kind}`, { timeoutMs: 60_000 }),
  120,
);

let isOpen = false;

/** @param {Event & {target: HTMLDetailsElement}} event */
function toggle({ target }) {
  isOpen = target.open;
  redraw();
}

/** @param {'store' | 'facility'} kind */
export function unreachableCard(kind) {
  const { total = 0, items = [] } = unreachable(kind).value ?? {};
  if (!items.length) return nothing;
  return html`<details class="card" ?open=${isOpen} @toggle=${toggle}>
    <summary><b class="hot">${texts[kind](total)}</b></summary>
    <p class="soft">${texts.means}</p>
    <ul class="list">
      ${(isOpen ? items : []).map(
        item =>
          html`<li>
            <a class="grow" href=${recordLink(kind === 'store' ? 'stores' : 'facilities', item.id)}>${nameOf(item)}</a>
            ${item.phone ? html`<a href="tel:${item.phone}">${formatPhone(item.phone)}</a>` : nothing}
          </li>`,
      )}
    </ul>
    ${total > items.length ? html`<p class="soft">${texts.more(total - items.length)}</p>` : nothing}
  </details>`;
}
