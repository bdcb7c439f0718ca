/// Reads the numbered list of a chat group (接龙). It finds the lines and suggests names, but never quantities.

const MAX_NAME_LENGTH = 40;
const PRICE = /\d\s*[元块€]|[¥￥€$£]\s*\d/;
const PHONE = /\+?\d{9,}/g;
const NUMBERED = /^(?!\d+\.\d\s*(?:公?斤|kg))(?:(\d{1,3})\s*[.、):。]|[①-⑳])\s*(.*)$/;
const QUANTITY =
  /[\d一二两三四五六七八九十半]+\s*(?:[份箱盒袋斤个瓶包件只桶]|kg\b)|(?:\bx|[×*])\s*\d|\d\s*[x×](?![a-z])/i;

/** @param {string} text */
const plain = text => text.replace(/[！-～\u3000]/g, letter => letter.normalize('NFKC')).trim();

/**
 * Returns the entries without their numbers. A line without a number continues the entry above it, and the lines before
 * the first entry are the list's heading. If no line has a number, each is an entry.
 * @param {string} text
 */
export function entriesOf(text) {
  const lines = text
    .split(/\r\n?|\n/)
    .map(plain)
    .filter(Boolean);
  /** @type {string[]} */
  const entries = [];
  for (const line of lines) {
    // A number without punctuation could be a building's, unless it is the next in the list.
    const next = `${entries.length + 1} `;
    const entry = NUMBERED.exec(line)?.[2] ?? (line.startsWith(next) ? line.slice(next.length).trim() : undefined);
    // A numbered price list belongs to the heading.
    if (/^(?:1\D|①)/.test(line) && entry !== undefined && entries.every(each => PRICE.test(each))) entries.length = 0;
    if (entry !== undefined) entries.push(entry);
    else if (entries.length) entries.push(`${entries.pop()} ${line}`.trim());
  }
  return entries.length ? entries.filter(Boolean) : lines;
}

/**
 * The parts of items' names by which a neighbour may mean them: pairs of Chinese characters, and other words.
 * @param {string[]} itemNames
 */
const keywordsOf = itemNames =>
  itemNames.flatMap(name => [
    ...Array.from(name.matchAll(/(?=(\p{Script=Han}{2}))/gu), found => found[1] ?? ''),
    ...Array.from(name.toLowerCase().matchAll(/\p{Script=Latin}{4,}/gu), ([word]) => word.replace(/s$/, '')),
  ]);

/**
 * Suggests the name for an entry's bag: what comes before the goods.
 * @param {string} line
 * @param {string[]} itemNames
 */
export function suggestedName(line, itemNames) {
  const entry = line.replace(PHONE, ' ').replace(/\s+/g, ' ').trim();
  // Goods are often a short name and a count, such as 橙子1 for 赣南脐橙.
  const counted = [...entry.matchAll(/ (\p{Script=Han}+) ?\d\d?(?![\d栋号楼室单-])/gu)].find(([, word = '']) =>
    [...word].some(letter => itemNames.some(name => name.includes(letter))),
  );
  const found = [
    (counted?.index ?? -1) + 1,
    ...Array.from(entry.matchAll(new RegExp(QUANTITY, 'gi')), ({ index }) => index),
    ...keywordsOf(itemNames).map(word => entry.toLowerCase().indexOf(word)),
  ].filter(index => index > 0);
  // The first word is a name, even one such as 李四包子铺, if the goods follow it.
  const later = found.filter(index => index > entry.indexOf(' '));
  const start = Math.min(
    entry.length,
    ...(later.length && !/^\S*\d[份箱盒袋斤个瓶包件只桶]/.test(entry) ? later : found),
  );
  const before = entry.slice(0, start);
  // The word in which the goods begin belongs to them, and so does a count just before it.
  const name = start < entry.length ? before.replace(/([\s,:;])[^\s,:;]+$/, '$1') : before;
  return name
    .replace(start < entry.length ? /\s\d{1,2}\s+$/ : /$/, '')
    .replace(/[\s,:;-]+$/, '')
    .slice(0, MAX_NAME_LENGTH);
}

/**
 * Returns a name without its case, spaces and punctuation, for comparing and searching.
 * @param {string} name
 */
export const comparable = name =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s,.]/g, '');
