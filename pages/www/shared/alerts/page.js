/// The page that asks how to reach a member of staff. An accepted invitation opens it, and so does a board's warning.
import { notificationsCard } from '../notifications/card.js';
import { html } from '../render.js';
import { staffEmailCard } from '../staff-email/card.js';
import { topDown } from '../top-down.js';
import { alertsCard } from './card.js';
import { alertChannels } from './status.js';
import { texts } from './texts.js';

const sections = topDown();

/**
 * @param {'store' | 'keeper' | 'courier'} app
 * @param {string} party
 * @param {() => unknown} [cards] the cards of the party's own channels
 */
export function alertsPage(app, party, cards = () => alertsCard(party)) {
  const isReachable = alertChannels(party).value?.reachable;
  return html`<main class="narrow">
    <h2>${texts.welcome}</h2>
    <p>${texts.welcomeSteps}</p>
    ${sections(
      () => staffEmailCard(true),
      () => notificationsCard(app),
      cards,
      () =>
        html`<a class="button ${isReachable ? 'go big' : 'plain'}" href="#/"
          >${isReachable ? texts.done : texts.later}</a
        >`,
    )}
  </main>`;
}
