/// The markets and open rounds around a circle in the next seven days.
import { ask } from '../shared/api.js';
import { freshBy } from '../shared/fresh.js';
import { marketsPath, thisWeek } from '../shared/markets/markets.js';
import { roundCard, roundsPath } from '../shared/rounds/card.js';

/** @type {(path: string) => import('../shared/fresh.js').Fresh<any[]>} */
const list = freshBy(async path => (await ask('GET', path)).items, 60);

/** @param {import('../types.js').Circle} circle */
export const weekPart = ({ point }) => thisWeek(list(marketsPath(point)).value ?? [], (list(roundsPath(point)).value ?? []).map(roundCard));
