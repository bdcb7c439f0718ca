/// One shop or service in a sheet: what it offers, when it is open, and how to call or reach it.
import { amenityChips } from '../../shared/amenities/amenities.js';
import { now } from '../../shared/api.js';
import { html, icon, modal, nothing } from '../../shared/render.js';
import { directionsButton } from '../../shared/directions.js';
import { localDate, commonTexts, formatClock } from '../../shared/i18n.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { siteOf } from '../../shared/outlet.js';
import { categoryPicture } from '../../shared/reach/pictures.js';
import { storePage } from '../../shared/store-page.js';
import { DAYS, openingsOn, openingStatus } from './opening.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Outlet} Outlet */
/** @typedef {NonNullable<Outlet['hours']>} Hours */

/** @param {{opens: string, closes: string}[]} openings */
const periods = openings =>
  openings.map(({ opens, closes }) => `${formatClock(opens)}–${formatClock(closes)}`).join(commonTexts.comma) ||
  texts.closed;

/** @param {Hours} hours */
const weekPart = hours =>
  html`<details>
    <summary>${commonTexts.today} ${periods(openingsOn(hours, localDate(now())))}</summary>
    <dl class="facts">
      ${DAYS.map(
        (day, at) =>
          html`<dt>${commonTexts.days[at]}</dt>
            <dd>${periods(hours.weekly.filter(each => each.day === day))}</dd>`,
      )}
    </dl>
  </details>`;

/** @param {Outlet['stops'][number]} stop */
const stopRow = ({ place, hours }) =>
  html`<li>
    <span class="grow"
      >${place}<small class="line"
        >${DAYS.flatMap((day, at) => {
          const openings = hours.weekly.filter(each => each.day === day);
          return openings.length ? [`${commonTexts.days[at]} ${periods(openings)}`] : [];
        }).join(' · ')}</small
      ></span
    >
  </li>`;

/** @param {Outlet} outlet */
function stopsPart({ stops }) {
  const served = stops.filter(stop => !stop.discontinued);
  return served.length > 1
    ? html`<details>
        <summary>${texts.allStops}</summary>
        <ul class="list">
          ${served.map(stopRow)}
        </ul>
      </details>`
    : nothing;
}

/**
 * @param {Outlet} outlet
 * @param {() => void} close
 */
export function outletSheet(outlet, close) {
  const site = siteOf(outlet);
  return modal(
    nameOf(outlet),
    html`<p class="row">
        ${categoryPicture(outlet.categories[0])}<span class="grow"
          >${openingStatus(site)}${outlet.stop ? texts.stopsAt(outlet.stop.place ?? '') : addressOf(outlet)}</span
        >
      </p>
      ${amenityChips(outlet.skills)}
      ${site.hours ? weekPart(site.hours) : html`<p class="soft">${texts.hoursUnknown}</p>`}${stopsPart(outlet)}
      ${outlet.storeId ? html`<a class="button go" href=${storePage(outlet.storeId)}>${commonTexts.visitStore}</a>` : nothing}
      <div class="pair">
        ${
          outlet.phone
            ? html`<a class="button" href="tel:${outlet.phone.replace(/[^\d+]/g, '')}"
                >${icon('call')}${outlet.phone}</a
              >`
            : nothing
        }${directionsButton(site.point, nameOf(outlet))}
      </div>`,
    close,
  );
}
