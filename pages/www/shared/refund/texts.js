/// The texts of refunds and adjustments.
import { loadTexts } from '../i18n.js';

/** @type {typeof import('./zh.js').default} */
export const texts = await loadTexts(new URL('en.js', import.meta.url));
