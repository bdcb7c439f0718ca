/// The texts of the form with which a store only calls a courier.
import { loadTexts } from '../../shared/i18n.js';

/** @type {typeof import('./zh.js').default} */
export const texts = await loadTexts(new URL('en.js', import.meta.url));
