/// Puts the customary space between Chinese and a name that starts or ends with a Latin letter or a digit.

const MIXED = /^(\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9)]\p{Script=Han})$/u;

/** @type {(left: string, right: string) => string} */
const join = (left, right) => left + (MIXED.test(left.slice(-1) + right.slice(0, 1)) ? ' ' : '') + right;

/**
 * A template tag for Chinese texts: `牛奶 250 ml 已下架`, but `牛奶已下架`.
 * @param {TemplateStringsArray} parts
 * @param {...(string | number)} values
 */
export const spaced = (parts, ...values) =>
  parts.reduce((text, part, at) => join(join(text, String(values[at - 1])), part));
