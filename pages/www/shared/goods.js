/// The picture of an item: its photo, else the illustration that it names, else that of its kind of goods, else a bag.
import { city } from './city.js';
import { html, redraw } from './render.js';

/** @typedef {{photoId?: string, picture?: string, categoryPicture?: string, category?: string, name?: string}} Pictured */

const SPRITE = new URL('goods.svg', import.meta.url).pathname;
/** The drawings that only a guess uses. */
const MORE_SPRITE = new URL('goods-kinds/drawings.svg', import.meta.url).pathname;
const NAMED =
  /^goods\/(bottle|can|carton|noodles|bag|bun|eggs|greens|fruit|tomato|banana|grapes|root|meat|fish|tissue|medicine|battery|drill|ladder|kitchen|bread|cake|cup|jar|flask|sack|pump|box|tube|ice|tofu|trolley|room|shoe|stall|chair|potato|fridge|washer|sofa|bed|wardrobe|bicycle|cooker|television|mattress|lunch|toolbox|projector|wheelchair|sewing|bits|paper|shirt|bin|scissors|car|dumpling|nuts|parcel|locker|shopfront|warehouse|printer|porridge|table|teapot|screw|cucumber|aubergine|corn|chilli|onion|cleaner|door|bath|music|toys|book|parasol|croissant|baguette|loaf|roll|puff|tart|palmier|biscuit|jigsaw|circsaw|rake|shovel|wrench|trimmer|grabber|loppers|mower|plug|bricks)\/(pine|leaf|sky|navy|gold|orange|red|rose|plum|cocoa)$/;

/** @type {Record<string, () => Promise<import('./goods-kinds/match.js').Vocabulary>>} */
const VOCABULARIES = {
  zh: () => import('./goods-kinds/chinese.js'),
  pt: () => import('./goods-kinds/portuguese.js'),
  en: () => import('./goods-kinds/english.js'),
};
/** The delay before a failed download is repeated. */
const RETRY_MS = 30_000;
/** @type {Map<string, ((item: Pictured) => string) | null>} by languages; null while loading */
const guessers = new Map();

/**
 * Returns the function that guesses a picture. The words load on first use, so that no page waits for them.
 * @param {string[]} texts
 */
function guesserFor(texts) {
  const latin = city.languages.some(code => code.startsWith('pt')) ? ['pt', 'en'] : ['en'];
  const languagesOf = (/** @type {string} */ text) =>
    /\p{sc=Han}/u.test(text) ? ['zh'] : /\p{L}/u.test(text) ? latin : [];
  const languages = [...new Set(texts.flatMap(languagesOf))];
  if (!languages.length) return () => '';
  const key = languages.join();
  if (!guessers.has(key)) {
    guessers.set(key, null);
    Promise.all([import('./goods-kinds/match.js'), Promise.all(languages.map(code => VOCABULARIES[code]()))])
      .then(
        ([{ guesser }, vocabularies]) => guessers.set(key, guesser(vocabularies, city.categoryWords)),
        () => {
          guessers.set(key, () => '');
          setTimeout(() => guessers.delete(key), RETRY_MS);
        },
      )
      .then(redraw);
  }
  return guessers.get(key);
}

/**
 * One of the drawings in `goods.svg`.
 * @param {string} shape
 * @param {string} colour
 * @param {string} [more] additional CSS classes
 * @param {string} [sprite] another file of drawings
 */
export const illustration = (shape, colour, more = '', sprite = SPRITE) =>
  html`<svg class="good c-${colour} ${more}" aria-hidden="true"><use href="${sprite}#${shape}"></use></svg>`;

/**
 * Renders an item's picture. It has no alternative text, so the item's name must be shown beside it.
 * Without a name, it is the picture of the category itself.
 * @param {Pictured} item
 * @param {string} [more] additional CSS classes
 */
export function itemPicture(
  { photoId, categoryPicture = '', picture: named = categoryPicture, category = '', name = '' },
  more = '',
) {
  if (photoId) {
    import('./photo-links.js').catch(() => {});
    return html`<yike-photo class="good ${more}" of=${photoId}></yike-photo>`;
  }
  const [, shape, colour] = NAMED.exec(named) ?? [];
  if (shape) return illustration(shape, colour, more);
  const guess = guesserFor([name, category]);
  // An empty tile shows no picture that would be replaced, and starts the download of the drawings.
  if (!guess) return illustration('blank', 'pine', more, MORE_SPRITE);
  const guessed = guess({ name, category });
  if (!guessed) return illustration('tote', 'pine', more);
  const [kind, tint] = guessed.split('/');
  return illustration(kind, tint, more, NAMED.test(`goods/${guessed}`) ? SPRITE : MORE_SPRITE);
}
