/// Builds CSV files and offers them for download.
import { DECIMAL_MARK } from './i18n.js';

/** Where the decimal mark is a comma, spreadsheets expect semicolons between cells. */
export const SEPARATOR = DECIMAL_MARK === ',' ? ';' : ',';

/** Matches cell values that a spreadsheet would treat as a formula. */
const FORMULA = /^[=+\-@\t\r](?![\d .,]*$)/;
/** Matches the same after a character at which some spreadsheets split a cell, even inside quotes. */
const INNER_FORMULA = /[;\t\r\n](?=[ "]*[=+\-@])/g;

/**
 * @param {unknown} value
 * @param {string} separator
 */
function cell(value, separator) {
  const text = String(value ?? '');
  const safe = (FORMULA.test(text) ? `'${text}` : text).replace(INNER_FORMULA, "$&'");
  return /["\r\n]/.test(safe) || safe.includes(separator) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/**
 * @param {unknown[]} row
 * @param {string} [separator]
 */
export const csvLine = (row, separator = ',') => `${row.map(value => cell(value, separator)).join(separator)}\r\n`;

/** @param {unknown} value */
const localNumber = value => (/^-?\d+\.\d+$/.test(String(value)) ? String(value).replace('.', DECIMAL_MARK) : value);

/** @param {unknown[][]} rows the first row is the header */
export const toCsv = rows => `\uFEFF${rows.map(row => csvLine(row.map(localNumber), SEPARATOR)).join('')}`;

/**
 * @param {string} name the file's name
 * @param {BlobPart} content
 * @param {string} [type]
 */
export function download(name, content, type = 'text/csv;charset=utf-8') {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
