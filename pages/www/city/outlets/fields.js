/// An outlet's category as a form field, and its state as a chip.
import { html } from '../../shared/render.js';
import { kindName, rulebook } from '../../shared/rules.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Outlet} Outlet */

/**
 * @param {string} [value]
 * @returns {import('../../shared/forms.js').Field}
 */
export const kindField = value => ({
  name: 'category',
  label: texts.kind,
  kind: 'choice',
  value,
  options: (rulebook().value?.rules.categories ?? []).map(
    each => /** @type {const} */ ([each.code, kindName(each.code)]),
  ),
});

/** @param {Outlet} outlet */
export const stateChip = ({ state }) =>
  html`<span class="chip dot ${state === 'alive' ? '' : state === 'closed' ? 'off' : 'hot'}"
    >${texts.states[state]}</span
  >`;
