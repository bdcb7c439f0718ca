/// "This week nearby": the open rounds and the markets around home.
import { marketsPath, thisWeek } from '../../shared/markets/markets.js';
import { roundCard, roundsPath } from '../../shared/rounds/card.js';
import { known } from '../shared/known.js';

/** @param {{lat: number, lng: number}} point */
export const weekPart = point => thisWeek(known(marketsPath(point))?.items ?? [], (known(roundsPath(point))?.items ?? []).map(roundCard));
