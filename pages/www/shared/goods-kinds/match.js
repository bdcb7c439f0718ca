/// Guesses the kind of goods from an item's name and category. No picture is better than a wrong one.
/// The guess is not stored, so past orders get pictures too, and an item's `picture` stays what a client wrote.

/**
 * Words by picture, separated by white space. A picture is `shape/colour`, or `shape` if the goods come in any colour,
 * or `none` for goods without a drawing. A hyphen joins the words of a phrase. A sign before a word limits it:
 * - `~` an ingredient, which is as often a flavour. It counts only in the place of the main noun.
 * - `?` a hint, such as a brand that makes one kind of goods. It counts only if no other word does.
 * - `!` a word that decides wherever it stands, as "toy" does in "toy car".
 * - `#` a broad department. It gives a picture to a category, but not to the items in it.
 * - `=` a word that means nothing, and hides the shorter words in it.
 * @typedef {Record<string, string>} Words
 */
/** @typedef {{grammar: keyof typeof GRAMMARS, food: Words, nonFood: Words}} Vocabulary */
/** @typedef {{picture: string, sign: string, isFood: boolean, length: number}} Word */
/** @typedef {Word & {before: string, after: string}} Found a word with the text on both sides */

const COLOURS = ['sky', 'red', 'leaf', 'orange', 'navy', 'rose', 'pine', 'gold', 'plum'];
/** In characters for Chinese, else in words. */
const LONGEST_WORD = 7;
const BRACKETS = /[([【][^)\]】]*[)\]】]/g;

/** A longer Chinese name is a row of search terms, which repeats its kind of goods instead of ending with it. */
const LONGEST_PLAIN_NAME = 14;
/** After a word, these make it a flavour or a shape, or name a device or a holder for the goods. */
const CHINESE_MODIFIER = /^([风口]?味|香型|色|形|机|器|架|夹|柜|套(?![装餐])|专用|店|伴侣|模)/;
/** What may follow the main noun: the end, a size, a pack or a colour. */
const CHINESE_END =
  /^(\P{sc=Han}|$|[一二两三五十]?[大中小]?[个只条把双瓶袋盒箱包罐桶件斤支号装]+(?!\p{sc=Han})|礼盒|套装|组合|系列|[大中小]$|.色$)/u;
const LATIN_SIZE = /^(\d.*|x|k?g|gr|[mc]?l|lt|oz|fl|lb|ct|pk|pc|un|pack|each|large|small|medium|bag|box|loose|bunch)$/;
const PORTUGUESE_PACK = /^((pack|caixa|cx|saco|pacote|garrafa|lata|frasco|embalagem|fatia|mini)( de)?)?$/;

/** Returns a text's words in lower case, without accents or plural endings. */
const latinWords = (/** @type {string} */ text) =>
  (
    text
      .normalize('NFD')
      .replace(/[\p{M}'’]/gu, '')
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? []
  ).map(word =>
    word
      .replace(/(..)ies?$/, '$1y')
      .replace(/(o|ch|sh|x|ss)es$/, '$1')
      .replace(/(.[^s])s$/, '$1'),
  );

const withoutSizes = (/** @type {string} */ words) =>
  words
    .split(' ')
    .filter(word => !LATIN_SIZE.test(word))
    .join(' ');

/**
 * @param {Found[]} found
 * @returns {Found | undefined}
 */
function mostRepeated(found) {
  const weight = (/** @type {Found} */ word) =>
    found.reduce((sum, other) => sum + (other.picture === word.picture ? other.length : 0), 0);
  return [...found].sort((a, b) => weight(b) - weight(a))[0];
}

/**
 * How a language writes a name: what its units are, which part names the goods, and where the main noun is.
 * @typedef {{units: (text: string) => string[], space: string, parts: (name: string) => string[],
 *   counts: (word: Found) => boolean, main: (found: Found[], part: string) => Found | undefined}} Grammar
 */

/** @satisfies {Record<string, Grammar>} */
const GRAMMARS = {
  chinese: {
    units: text => [...text.toLowerCase()],
    space: '',
    parts: name => [name],
    counts: ({ sign, length, after }) =>
      sign === '~' || length === 1 ? CHINESE_END.test(after) : !CHINESE_MODIFIER.test(after),
    main(found, part) {
      if ((part.match(/\p{sc=Han}/gu)?.length ?? 0) <= LONGEST_PLAIN_NAME) return found[found.length - 1];
      const nouns = found.filter(word => word.length > 1);
      const things = nouns.filter(word => !word.isFood);
      return mostRepeated(things) ?? mostRepeated(nouns) ?? found.find(word => !/^\s*\p{sc=Han}/u.test(word.after));
    },
  },
  english: {
    units: latinWords,
    space: ' ',
    parts: name => name.replace(/\s(with|w\/|in|for)\s.*/i, '').split(/,|\s[-–|]\s/),
    counts: ({ sign, after }) =>
      sign === '~'
        ? !withoutSizes(after)
        : !/^(flavou?r|scent|holder|maker|machine|rack|dispenser|opener|case|cover|stand)/.test(after),
    main: found => found[found.length - 1],
  },
  portuguese: {
    units: latinWords,
    space: ' ',
    parts: name => [name],
    counts: ({ sign, before }) =>
      PORTUGUESE_PACK.test(withoutSizes(before)) ||
      (sign !== '~' && !/\b(d[eao]|para|p|com|c|sem|sabor)\b/.test(before)),
    main: found => found[0],
  },
};

/** @param {Vocabulary} vocabulary */
function reader({ grammar, food, nonFood }) {
  /** @type {Grammar} */
  const { units, space, parts, counts, main } = GRAMMARS[grammar];
  /** @type {Map<string, Word>} */
  const words = new Map();
  for (const group of [food, nonFood])
    for (const [picture, list] of Object.entries(group))
      for (const [, sign, word] of list.matchAll(/([~?!#=]?)(\S+)/g)) {
        const all = units(word);
        words.set(all.join(space), { picture, sign, isFood: group === food, length: all.length });
      }

  /**
   * Finds the longest words, from the end of the text, because a compound ends with its main noun.
   * @param {string} text
   */
  function find(text) {
    const all = units(text);
    const between = (/** @type {number} */ from, to = all.length) => all.slice(from, to).join(space);
    /** @type {Found[]} */
    const found = [];
    for (let end = all.length; end > 0; end--)
      for (let start = Math.max(0, end - LONGEST_WORD); start < end; start++) {
        const word = words.get(between(start, end));
        if (!word) continue;
        if (word.sign !== '=') found.unshift({ ...word, before: between(0, start), after: between(end) });
        end = start + 1;
        break;
      }
    return found;
  }

  return {
    /** @param {string} name */
    inName(name) {
      const plain = name.normalize('NFKC').replace(BRACKETS, ' ').trim();
      const candidates = parts(plain).map(part => ({ part, found: find(part).filter(counts) }));
      const decisive = find(plain).find(word => word.sign === '!');
      if (decisive) return decisive;
      for (const sign of ['', '?', '~'])
        for (const { part, found } of candidates) {
          const word = main(
            found.filter(each => each.sign === sign),
            part,
          );
          if (word) return word;
        }
      return undefined;
    },
    /** Returns the main word of each thing that a category lists, as "Meat and fish" lists two. */
    inCategory: (/** @type {string} */ category) =>
      category.split(/[,&、，和与]|\s(?:and|e)\s/i).flatMap(part => {
        const found = find(part).filter(word => word.length > 1 || !!space || !word.after);
        return found.find(word => word.sign === '!') ?? main(found, '') ?? [];
      }),
  };
}

/**
 * Gives goods of any colour the colour of their name's start, which is usually the brand.
 * @param {string} picture
 * @param {string} name
 */
function coloured(picture, name) {
  if (picture === 'none') return '';
  const [first = 0, second = 0] = [...name].map(letter => letter.codePointAt(0));
  return picture.includes('/') ? picture : `${picture}/${COLOURS[(first + second) % COLOURS.length]}`;
}

/**
 * @param {Vocabulary[]} vocabularies the likeliest language first
 * @param {Record<string, string[]>} [categoryWords] the words of the city's language files, by shape
 * @returns {(item: {name?: string, category?: string}) => string} gives `shape/colour`, or an empty text if the kind is
 *   unknown. Without a name, it gives the picture of the category itself.
 */
export function guesser(vocabularies, categoryWords = {}) {
  const readers = vocabularies.map(reader);
  const pictures = vocabularies.flatMap(({ food, nonFood }) => Object.keys({ ...food, ...nonFood }));

  /** @param {string} category */
  function ofLanguageFile(category) {
    const [shape] =
      Object.entries(categoryWords).find(([, words]) => words.some(word => category.toLowerCase().includes(word))) ??
      [];
    return pictures.find(picture => picture.split('/')[0] === shape);
  }

  return ({ name = '', category = '' }) => {
    // The lowest level of "Drinks > Juice" says most.
    const levels = category.split(/[>›»→/\\]/).reverse();
    const listed =
      levels.flatMap(level => readers.map(each => each.inCategory(level))).find(found => found.length) ?? [];
    if (!name) return coloured(ofLanguageFile(category) ?? listed[0]?.picture ?? 'none', category);
    const [first] = listed;
    const ofCategory = listed.every(word => word.picture === first.picture && word.sign !== '#') ? first : undefined;
    const ofName = readers.map(each => each.inName(name)).find(Boolean);
    // "Peach" among the drinks is a drink, and "Chicken" among the pet food is for pets.
    // Ice creams are named after any other food.
    const isFlavour = ofName?.sign === '~' || (ofName?.isFood && ofCategory?.picture.split('/')[0] === 'ice');
    const isOverruled = ofCategory?.sign === '!' || (isFlavour && ofCategory?.sign === '');
    const picture = (isOverruled ? ofCategory : ofName)?.picture ?? ofLanguageFile(category) ?? ofCategory?.picture;
    return coloured(picture ?? 'none', name);
  };
}
