/// The texts of the list of stores and facilities that get no alerts.
import { loadTexts } from '../../shared/i18n.js';

/** @type {typeof import('./zh.js').default} */
export const texts = await loadTexts(new URL('en.js', import.meta.url));
