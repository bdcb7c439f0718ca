/// What a tour leads to, ticked off as it happens.
import { html, icon } from '/0/shared/render.js';

/**
 * @param {string} title
 * @param {[string, string][]} outcomes each with its explanation
 * @param {boolean[]} haveHappened
 */
export const outcomesCard = (title, outcomes, haveHappened) =>
  html`<section class="card why">
    <h2>${title}</h2>
    <ul class="list">
      ${outcomes.map(
        ([outcome, explanation], at) =>
          html`<li class=${haveHappened[at] ? 'won' : 'ahead'}>
            ${icon(haveHappened[at] ? 'check' : 'clock')}<span class="grow"
              ><b>${outcome}</b><small>${explanation}</small></span
            >
          </li>`,
      )}
    </ul>
  </section>`;
