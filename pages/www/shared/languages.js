/// The switch between the city's languages.
import { city, textLanguage } from './city.js';
import { html, nothing } from './render.js';
import { setLanguage, language } from './i18n.js';

/**
 * Returns a language's name in that language.
 * @param {string} code
 */
export function languageName(code) {
  const name = new Intl.DisplayNames(code, { type: 'language' }).of(code) ?? code;
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/**
 * Returns the city's language to choose for texts in a language. English may only stand in for another one.
 * @param {string} code
 */
const choiceFor = code => (city.languages.includes(code) ? code : (city.untranslatedLanguages?.[0] ?? code));

/**
 * A button for each of the city's other languages that have a translation.
 * @param {string} [classes]
 */
export const languageSwitch = (classes = 'plain') =>
  html`${[...new Set(city.languages.map(textLanguage))].map(code =>
    code === textLanguage(language)
      ? nothing
      : html`<button class=${classes} lang=${code} @click=${() => setLanguage(choiceFor(code))}>
          ${languageName(code)}
        </button>`,
  )}`;
