/// Starts an app that needs a login.
import { UnavailableError, errorMessages, logIn, logOut, loadSession, retryLater } from './api.js';
import { redraw, html, icon, showPage } from './render.js';
import { onConnectionChange, watchConnection } from './connection.js';
import { errorMessage, commonTexts } from './i18n.js';

/** @typedef {import('./api.js').Person} Person */
/** @typedef {import('./render.js').Template} Template */

/**
 * @param {string} iconName
 * @param {string} text
 * @param {Template} button
 */
const showNotice = (iconName, text, button) =>
  showPage(
    () =>
      html`<main>
        <div class="card empty">
          ${icon(iconName)}
          <p><b>${text}</b></p>
          ${button}
        </div>
      </main>`,
  );

/**
 * Says that this login cannot use the app.
 * @param {string} iconName
 * @param {string} text
 */
export const showNoAccess = (iconName, text) =>
  showNotice(iconName, text, html`<button @click=${logOut}>${commonTexts.logOut}</button>`);

/** @typedef {(person: Person) => Promise<void> | void} OnReady shows the page */
/**
 * @typedef {object} Options
 * @property {() => Promise<Person | null>} [loadOfflineUser] for an app that also starts offline. Its outbox shows the
 *   state of the connection, so it sends no pings
 * @property {boolean} [isAlwaysOn] for a tablet that waits for orders. It shows a lost connection within five seconds,
 *   and retries a failed start by itself, as after a power cut
 */

/**
 * @param {string[]} roles the user needs one of them; empty if `onReady` checks the user's parties instead
 * @param {OnReady} onReady
 * @param {Options} [options]
 */
export function startApp(roles, onReady, options = {}) {
  // An accepted invitation leads here through a login, which cannot carry a fragment.
  if (location.search === '?welcome') history.replaceState(null, '', `${location.pathname}#/alerts`);
  if (!options.loadOfflineUser) watchConnection(options.isAlwaysOn ? 2000 : undefined);
  onConnectionChange(redraw);
  return openApp(roles, onReady, options);
}

/**
 * @param {string[]} roles
 * @param {OnReady} onReady
 * @param {Options} options
 */
async function openApp(roles, onReady, options) {
  let person;
  try {
    person = await (options.loadOfflineUser ?? loadSession)();
    if (!person) {
      showNotice(
        'user',
        commonTexts.loggedOut,
        html`<button class="go" @click=${() => logIn(true)}>${commonTexts.logIn}</button>`,
      );
      logIn();
    } else if (roles.length && !person.roles.some(role => roles.includes(role))) {
      showNoAccess('lock', commonTexts.notForThisLogin);
    } else {
      await onReady(person);
      // An outbox shows the refusals of earlier visits.
      if (options.loadOfflineUser) errorMessages.load().then(redraw);
    }
  } catch (failure) {
    showPage(
      () =>
        html`<main>
          <p class="note hot" role="alert">
            ${icon('warn')}<span>${errorMessage(failure)}</span
            ><button @click=${() => location.reload()}>${commonTexts.again}</button>
          </p>
        </main>`,
    );
    if (options.isAlwaysOn || !person) retryLater(failure, () => openApp(roles, onReady, options));
    // The other apps cannot start twice in one page.
    else if (failure instanceof UnavailableError && failure.isBusy) retryLater(failure, () => location.reload());
  }
}
