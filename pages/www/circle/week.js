/// The open rounds and the markets around a circle.
import { ask } from '../shared/api.js';
import { freshBy } from '../shared/fresh.js';
import { thisWeek } from '../shared/week.js';

const read = freshBy(path => ask('GET', path), 60);

/** @param {import('../types.js').Circle} circle */
export const weekPart = ({ point }) => thisWeek(point, path => read(path).value);
