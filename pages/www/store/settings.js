/// The store's alerts and cloud printer, and this device's printer, sound, appearance and login.
import { alertsCard } from '../shared/alerts/card.js';
import { alertsPage } from '../shared/alerts/page.js';
import { dialogView, runAction } from '../shared/forms.js';
import { deviceCard } from '../shared/device.js';
import { html, icon, nothing } from '../shared/render.js';
import { allowSound, playRing } from '../shared/sound.js';
import { topDown } from '../shared/top-down.js';
import { cloudPrinterCard, testPages } from './cloud-printer/card.js';
import { texts as cloudTexts } from './cloud-printer/texts.js';
import { hasCloudPrinter, managesAlerts, printer, setPrinter, tickets } from './printing.js';
import { storeState } from './store-state.js';
import { texts as ticketTexts } from './ticket/texts.js';
import { texts } from './texts.js';

const WIDTHS = /** @type {const} */ ([58, 80]);

const printingSections = topDown();

const printerCard = () =>
  html`<section class="card" aria-labelledby="printing">
    <h2 id="printing">${ticketTexts.printing}</h2>
    <fieldset class="row wrap">
      <legend>${ticketTexts.paper}</legend>
      ${WIDTHS.map(
        width =>
          html`<label class="pick"
            ><input
              type="radio"
              name="paper"
              .checked=${printer().width === width}
              @change=${() => setPrinter({ width })}
            /><span>${width} mm</span></label
          >`,
      )}
    </fieldset>
    ${
      hasCloudPrinter()
        ? html`<p>${cloudTexts.replacesBrowser}</p>`
        : html`<label class="tick"
            ><input
              type="checkbox"
              .checked=${printer().onAccept}
              @change=${() => setPrinter({ onAccept: !printer().onAccept })}
            /><span>${ticketTexts.onAccept}</span></label
          >`
    }
    <p class="soft">${ticketTexts.howTo}</p>
    <button @click=${() => runAction('print', async () => (await tickets()).printTest(printer().width))}>
      ${ticketTexts.testPrint}
    </button>
  </section>`;

const alertCards = () =>
  managesAlerts() ? html`${cloudPrinterCard()}${alertsCard(`store:${storeState.id}`, testPages)}` : nothing;

export const settingsPage = () =>
  html`<main class="split">
      <section class="stack">
        ${deviceCard(
          html`<button
            @click=${async () => {
              await allowSound();
              playRing();
            }}
          >
            ${icon('sound')}${texts.tryBell}
          </button>`,
        )}
      </section>
      <section class="stack">${printingSections(alertCards, printerCard)}</section>
    </main>
    ${dialogView()}`;

/** An operator's own addresses do not reach the store, so an operator gets the settings instead. */
export const storeAlertsPage = () =>
  storeState.isStaff
    ? html`${alertsPage('store', `store:${storeState.id}`, alertCards)}${dialogView()}`
    : settingsPage();
