/// The text encodings that the user can choose for a file.
import { commonTexts } from '../i18n.js';

/**
 * The languages that each encoding is known for.
 * @type {Record<string, string[]>}
 */
const LANGUAGES = {
  'UTF-8': [],
  'UTF-16LE': [],
  'UTF-16BE': [],
  GB18030: ['zh-Hans'],
  'x-windows-950': ['zh-Hant'],
  'windows-31j': ['ja'],
  'EUC-JP': ['ja'],
  'x-windows-949': ['ko'],
  'x-windows-874': ['th'],
  'windows-1250': ['pl', 'cs', 'hu'],
  'windows-1251': ['ru', 'uk', 'bg'],
  'windows-1252': ['en', 'pt', 'es', 'de'],
  'windows-1253': ['el'],
  'windows-1254': ['tr'],
  'windows-1255': ['he'],
  'windows-1256': ['ar'],
  'windows-1257': ['et', 'lv', 'lt'],
  'windows-1258': ['vi'],
  IBM850: [],
  'x-MacRoman': [],
};

/**
 * Returns each encoding with its label.
 * @param {string[]} [names] the server's list, which a refused file does not have
 * @returns {[string, string][]}
 */
export function encodingOptions(names = Object.keys(LANGUAGES)) {
  const languages = new Intl.DisplayNames(commonTexts.language, { type: 'language' });
  return names.map(name => {
    const known = (LANGUAGES[name] ?? []).map(code => languages.of(code)).join(', ');
    return [name, known ? `${known} (${name.replace(/^x-/, '')})` : name];
  });
}
