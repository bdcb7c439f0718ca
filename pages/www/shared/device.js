/// The card with this device's settings and the logout button.
import { hasRole, logOut } from './api.js';
import { redraw, html, nothing, showToast } from './render.js';
import { languageSwitch } from './languages.js';
import { lazyView } from './lazy.js';
import { setTheme, setTextSize, theme, errorMessage, commonTexts, textSize } from './i18n.js';

/**
 * @param {string} title
 * @param {string} name
 * @param {[string, string][]} choices
 * @param {string} chosen
 * @param {(next: string) => void} choose
 */
const radioGroup = (title, name, choices, chosen, choose) =>
  html`<fieldset class="row wrap">
    <legend>${title}</legend>
    ${choices.map(
      ([value, text]) =>
        html`<label class="pick"
          ><input
            type="radio"
            name=${name}
            .checked=${chosen === value}
            @change=${() => {
              choose(value);
              redraw();
            }}
          /><span>${text}</span></label
        >`,
    )}
  </fieldset>`;

const notifications = lazyView(
  () => import('./notifications/card.js'),
  () => /** @type {import('./render.js').Template} */ (nothing),
);
const account = lazyView(
  () => import('./account/card.js'),
  () => /** @type {import('./render.js').Template} */ (nothing),
);
const staffEmail = lazyView(
  () => import('./staff-email/card.js'),
  () => /** @type {import('./render.js').Template} */ (nothing),
);
const app = /** @type {const} */ (['resident', 'store', 'courier', 'keeper', 'crew']).find(name =>
  location.pathname.startsWith(`/${name}/`),
);

/**
 * Renders the settings for notifications, text size, colours and language, and the logout button. Staff also get
 * the card of their login; residents have it under Me.
 * @param {import('./render.js').Template} [more] additional buttons
 * @param {boolean} [hasAlerts] whether the page's list of alerts has the notifications and the email address
 */
export const deviceCard = (more = nothing, hasAlerts = false) =>
  html`${app && hasRole(app) && !hasAlerts ? notifications(card => card.notificationsCard(app)) : nothing}
    <section class="card" aria-labelledby="device">
      <h2 id="device">${commonTexts.thisDevice}</h2>
      ${radioGroup(
        commonTexts.textSize,
        'size',
        [
          ['', commonTexts.usualSize],
          ['elder', commonTexts.largeSize],
          ['eldest', commonTexts.largestSize],
        ],
        textSize(),
        setTextSize,
      )}
      ${radioGroup(
        commonTexts.colours,
        'light',
        [
          ...(document.documentElement.dataset.pageLight
            ? []
            : [/** @type {[string, string]} */ (['', commonTexts.asDevice])]),
          ['day', commonTexts.bright],
          ['night', commonTexts.dark],
        ],
        theme(),
        setTheme,
      )}
      <div class="row wrap">
        ${more} ${languageSwitch('')}
        <button @click=${() => logOut().catch(failure => showToast(errorMessage(failure)))}>
          ${commonTexts.logOut}
        </button>
      </div>
    </section>
    ${app === 'resident' || hasAlerts ? nothing : staffEmail(card => card.staffEmailCard())}
    ${app === 'resident' ? nothing : account(card => card.accountCard())}`;
