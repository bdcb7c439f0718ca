/// The texts of a round's page.
import { loadTexts } from '../../shared/i18n.js';

/** @type {typeof import('./zh.js').default} */
export const texts = await loadTexts(new URL('en.js', import.meta.url));

/** @param {import('../../types.js').Round} round */
export const rulesOf = round => (round.fewestOrders ? texts.rules : texts.freeToCancel);
