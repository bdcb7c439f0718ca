/// Names and changes the resident for whom an agent acts.
import { html, icon } from '../../shared/render.js';
import { texts } from '../shared/texts.js';

/**
 * Clears the tab's drafts, so that nothing begun for one resident continues for the next.
 * @param {{id: string, name: string} | null} next
 */
function switchResident(next) {
  const userId = sessionStorage.getItem('by') ?? '';
  sessionStorage.clear();
  sessionStorage.setItem('by', userId);
  if (next) sessionStorage.setItem('acting', JSON.stringify(next));
  location.reload();
}

/**
 * @param {string} id
 * @param {string} name
 */
export const actFor = (id, name) => switchResident({ id, name });

/** @param {string} name the resident's */
export const actingBanner = name =>
  html`<p class="note for">
    ${icon('people')}<span>${texts.actingFor(name)}</span
    ><button class="plain" @click=${() => switchResident(null)}>${texts.another}</button>
  </p>`;
