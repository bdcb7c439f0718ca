/// The help page: the help phone, agents, and links for reporting a problem.
import { city, refreshCity } from '../../shared/city.js';
import { redraw, html, icon, nothing } from '../../shared/render.js';
import { loadStored } from '../offline.js';
import { formatPhone } from '../../shared/phone.js';
import { me } from '../shared/frame.js';
import { canBorrow, canRecycle } from '../shared/offered.js';
import { texts } from './texts.js';

/** An operator may change the help phone while this page is open. */
const REFRESH_MS = 5000;
let refreshAt = 0;

/**
 * @param {string} path
 * @param {string} iconName
 * @param {string} name
 * @param {string} description
 */
const menuLink = (path, iconName, name, description) =>
  html`<a class="card row" href=${path}
    >${icon(iconName)}<b class="grow">${name}<small>${description}</small></b
    >${icon('go', 'faint')}</a
  >`;

/** @returns {import('../shared/frame.js').View} */
export function helpView() {
  if (performance.now() > refreshAt) {
    refreshAt = performance.now() + REFRESH_MS;
    refreshCity().then(redraw, () => {});
  }
  /** @type {string | undefined} */
  const number = city.helpPhone ?? loadStored('person')?.helpPhone;
  return {
    title: texts.help,
    back: me.id ? '#/' : '/resident/',
    content: html`${
        number
          ? html`<section class="card">
              <p>${texts.callUsWhy}<small class="line">${formatPhone(number)}</small></p>
              <a class="button go big" href="tel:${number}">${icon('call')}${texts.callUs}</a>
            </section>`
          : nothing
      }
      <section class="card" aria-labelledby="them">
        <h2 id="them">${texts.letThem}</h2>
        <p>${texts.letThemHow}</p>
        <p class="soft">${texts.letThemEnd}</p>
      </section>`,
    aside: html`<h2>${texts.whatIsWrong}</h2>
      ${menuLink('/resident/order/', 'bag', texts.wrongOrder, texts.wrongOrderWhy)}${
        me.id && canBorrow() ? menuLink('/resident/order/', 'pot', texts.wrongThing, texts.wrongThingWhy) : nothing
      }${
        me.id && canRecycle() ? menuLink('/resident/order/', 'chair', texts.wrongPickup, texts.wrongPickupWhy) : nothing
      }`,
  };
}
