/// Code 128 in code set C (ISO/IEC 15417), which every retail scanner reads.
import { html } from './render.js';

/** The widths of the bars and spaces of each symbol, by its value. */
const SYMBOLS = `212222 222122 222221 121223 121322 131222 122213 122312 132212 221213 221312 231212 112232 122132
122231 113222 123122 123221 223211 221132 221231 213212 223112 312131 311222 321122 321221 312212 322112 322211 212123
212321 232121 111323 131123 131321 112313 132113 132311 211313 231113 231311 112133 112331 132131 113123 113321 133121
313121 211331 231131 213113 213311 213131 311123 311321 331121 312113 312311 332111 314111 221411 431111 111224 111422
121124 121421 141122 141221 112214 112412 122114 122411 142112 142211 241211 221114 413111 241112 134111 111242 121142
121241 114212 124112 124211 411212 421112 421211 212141 214121 412121 111143 111341 131141 114113 114311 411113 411311
113141 114131 311141 411131 211412 211214 211232`.split(/\s+/);
const START_C = 105;
const CODE_B = 100;
/** The value of the digit 0 in code set B. */
const ZERO_IN_B = 16;
const STOP = '2331112';
/** The quiet zone that a scanner needs on each side of the barcode, in bar widths. */
const QUIET = 10;

/**
 * @param {string} digits the digits to encode
 * @returns {string} `1` for each black module and `0` for each white one
 */
export function modulesOf(digits) {
  const values = (digits.match(/\d\d/g) ?? []).map(Number);
  // Code set C has only pairs of digits.
  if (digits.length % 2) values.push(CODE_B, ZERO_IN_B + Number(digits.slice(-1)));
  const check = values.reduce((sum, value, index) => sum + value * (index + 1), START_C) % 103;
  const widths = [START_C, ...values, check].map(value => SYMBOLS[value]).join('') + STOP;
  return [...widths].map((width, index) => (index % 2 ? '0' : '1').repeat(Number(width))).join('');
}

/**
 * The barcode as a picture, black on white in every theme.
 * @param {string} digits
 */
export function barcode(digits) {
  const modules = modulesOf(digits);
  const width = modules.length + 2 * QUIET;
  const path = [...modules.matchAll(/1+/g)]
    .map(({ index = 0, 0: bar }) => `M${QUIET + index} 0h${bar.length}v30h-${bar.length}z`)
    .join('');
  return html`<svg viewBox="0 0 ${width} 30" shape-rendering="crispEdges" aria-hidden="true">
    <path d="M0 0h${width}v30H0z" fill="#fff" stroke="none"></path>
    <path d=${path} fill="#000" stroke="none"></path>
  </svg>`;
}
