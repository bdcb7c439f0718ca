/// The gap map's calculations, which need no page.

/** @typedef {import('../../shared/map/map.js').Point} Point */
/** @typedef {import('../../types.js').HomeMap['homes'][number]} Home */
/** @typedef {'found' | 'today' | 'reach' | 'walk'} Colouring `reach` and `walk` show the result of a study with that aim */

const MAX_POPULATION = 100_000_000;

/**
 * Reads a typed population, such as `40000`, `40,000`, `40.000`, `40 000` or `4万`.
 * @param {string} typed
 * @returns {number | undefined} undefined unless it is a whole number from 1 to 100 million
 */
export function parsePopulation(typed) {
  const text = typed.normalize('NFKC').trim();
  const [, tenThousands] = /^(\d+(?:\.\d{1,4})?) ?万$/.exec(text) ?? [];
  const isWhole = /^(\d+|\d{1,3}([.,'’ ]\d{2,3})*[.,'’ ]\d{3})$/.test(text);
  const people = tenThousands
    ? Math.round(Number(tenThousands) * 10_000)
    : isWhole
      ? Number(text.replace(/\D/g, ''))
      : 0;
  return people >= 1 && people <= MAX_POPULATION ? people : undefined;
}

/**
 * Decodes an outline of the API.
 * @param {number[]} outline
 */
export function pointsOf(outline) {
  /** @type {Point[]} */
  const points = [];
  for (let at = 0, lat = 0, lng = 0; at < outline.length; at += 2)
    points.push({ lat: (lat += outline[at] ?? 0) / 1e6, lng: (lng += outline[at + 1] ?? 0) / 1e6 });
  return points;
}

/**
 * Names a site by letters, because gaps have numbers: A to Z, then AA.
 * @param {number} rank from 1
 * @returns {string}
 */
export const letterOf = rank =>
  rank < 1 ? '' : letterOf(Math.floor((rank - 1) / 26)) + String.fromCharCode(65 + ((rank - 1) % 26));

/**
 * Tells places of one name apart by their side, as "Mill Road (north)", and then by a number.
 * @template {{name?: string, secondName?: string, point: Point}} P
 * @param {P[]} places
 * @param {(name: string, side: number, count: number) => string} withSide `side` counts clockwise in eighths from the
 *   north, and `count` is how many earlier places have the same name and side
 * @returns {P[]}
 */
export function withDistinctNames(places, withSide) {
  /** @type {string[]} */
  const used = [];
  return places.map(place => {
    const { name, secondName, point } = place;
    const same = places.filter(other => other.name === name || (secondName && other.secondName === secondName));
    if (!name || same.length < 2) return place;
    const from = (/** @type {'lat' | 'lng'} */ axis) =>
      point[axis] - same.reduce((sum, other) => sum + other.point[axis], 0) / same.length;
    const angle = Math.atan2(from('lng') * Math.cos((point.lat * Math.PI) / 180), from('lat'));
    const side = (Math.round((4 * angle) / Math.PI) + 8) % 8;
    const key = `${same[0]?.name} ${side}`;
    const count = used.filter(other => other === key).length;
    used.push(key);
    return { ...place, name: withSide(name, side, count), secondName: secondName && withSide(secondName, side, count) };
  });
}

/**
 * Returns a percentage: whole for an estimated population, and otherwise with one decimal. It is 100 only if nobody is
 * left out.
 * @param {number} part
 * @param {number} whole
 * @param {{isPopulationEstimated?: boolean}} result
 */
export function percentOf(part, whole, { isPopulationEstimated }) {
  const steps = isPopulationEstimated ? 1 : 10;
  const rounded = Math.round((100 * steps * part) / Math.max(1, whole));
  return Math.min(rounded, 100 * steps - (part < whole ? 1 : 0)) / steps;
}

/**
 * Returns a home's colour, which names the variable `--home-<tone>` of look.css.
 * @param {Home} home
 * @param {Colouring} colouring
 */
export function toneOf({ isCertain, band = 'unknown', bandAfter = band, minutesAfter, site }, colouring) {
  if (colouring === 'found') return isCertain ? 'gained' : 'near';
  if (colouring === 'today') return band;
  if (site || (colouring === 'walk' && minutesAfter !== undefined)) return 'gained';
  return bandAfter === 'unknown' ? bandAfter : bandAfter === 'near' || bandAfter === 'within' ? 'served' : 'left';
}
