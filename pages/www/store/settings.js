/// The store's alerts and cloud printer, and this device's printer, sound, appearance and login.
import { alertsCard } from '../shared/alerts/card.js';
import { alertsPage } from '../shared/alerts/page.js';
import { dialogView, runAction } from '../shared/forms.js';
import { deviceCard } from '../shared/device.js';
import { html, icon, nothing } from '../shared/render.js';
import { allowSound, playRing } from '../shared/sound.js';
import { topDown } from '../shared/top-down.js';
import { cloudPrinterPart } from './cloud-printer/card.js';
import { cloudPrinter } from './cloud-printer/status.js';
import { texts as cloudTexts } from './cloud-printer/texts.js';
import { hasCloudPrinter, managesAlerts, printer, setPrinter, tickets } from './printing.js';
import { storeState } from './store-state.js';
import { texts as ticketTexts } from './ticket/texts.js';
import { texts } from './texts.js';

const WIDTHS = /** @type {const} */ ([58, 80]);

const sections = topDown();
/** Read once, so that unticking the setting does not fold it away. */
const printsOnAccept = printer().onAccept;

const browserPrinting = () =>
  html`<div class="stack">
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
  </div>`;

/** Where a cloud printer is offered, printing through the browser is folded away unless it is in use. */
function printerCard() {
  const cloudPart = managesAlerts() ? cloudPrinterPart() : nothing;
  return html`<section class="card" aria-labelledby="printing">
    <h2 id="printing">${ticketTexts.printing}</h2>
    ${
      cloudPart === nothing
        ? browserPrinting()
        : html`${cloudPart}
            <details class="more-actions" ?open=${printsOnAccept && !hasCloudPrinter()}>
              <summary>${ticketTexts.fromDevice}</summary>
              ${browserPrinting()}
            </details>`
    }
  </section>`;
}

const reloadPrinter = () => cloudPrinter().reload();

/** An operator's own addresses do not reach the store. */
const alerts = () =>
  managesAlerts()
    ? alertsCard(`store:${storeState.id}`, { app: storeState.isStaff ? 'store' : undefined, afterTest: reloadPrinter })
    : nothing;

const isAlerted = () => storeState.isStaff && managesAlerts();

const soundButton = () =>
  html`<button
    @click=${async () => {
      await allowSound();
      playRing();
    }}
  >
    ${icon('sound')}${texts.tryBell}
  </button>`;

export function settingsPage() {
  const [alertList, printing, device] = sections(alerts, printerCard, () => deviceCard(soundButton(), isAlerted()));
  return html`<main class="split">
      <section class="stack">${alertList}${printing}</section>
      <section class="stack">${device}</section>
    </main>
    ${dialogView()}`;
}

export const storeAlertsPage = () =>
  isAlerted()
    ? html`${alertsPage('store', `store:${storeState.id}`, { card: printerCard, reload: reloadPrinter })}${dialogView()}`
    : settingsPage();
