/// The page that asks how to reach a member of staff. An accepted invitation opens it, and so does a board's warning.
import { html } from '../render.js';
import { topDown } from '../top-down.js';
import { alertsCard } from './card.js';
import { alertChannels } from './status.js';
import { texts } from './texts.js';

const sections = topDown();

/**
 * @param {'store' | 'keeper' | 'courier'} app
 * @param {string} party
 * @param {{card: () => unknown, reload: () => Promise<void>}} [printer] a store's cloud printer
 */
export function alertsPage(app, party, printer) {
  const isReachable = alertChannels(party).value?.reachable;
  return html`<main class="narrow">
    <h2>${texts.welcome}</h2>
    <p>${texts.welcomeSteps}</p>
    ${sections(
      () => alertsCard(party, { app, asksForEmail: true, afterTest: printer?.reload }),
      () => printer?.card(),
      () =>
        html`<a class="button ${isReachable ? 'go big' : 'plain'}" href="#/"
          >${isReachable ? texts.done : texts.later}</a
        >`,
    )}
  </main>`;
}
