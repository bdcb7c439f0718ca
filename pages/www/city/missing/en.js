/// English texts. The keys match those of zh.js.
import { many } from '../../shared/texts/en.js';

const { format: grouped } = new Intl.NumberFormat('en');
const people = (/** @type {number} */ count) => (count === 1 ? '1 person' : `${grouped(count)} people`);
const times = (/** @type {number} */ count) => (count === 1 ? 'once' : `${grouped(count)} times`);

/** @type {typeof import('./zh.js').default} */
export default {
  whatToSee: 'View',
  theMap: 'Map',
  close: 'Close',
  reach: (kind, minutes) =>
    `of residents are within ${/^(8|1[18]$)/.test(String(minutes)) ? 'an' : 'a'} ${minutes}-minute walk: ${kind.toLowerCase()}`,
  unknownPeople: count =>
    `${people(count)} at the map's edge or far from any street could not be assessed and are not counted.`,
  minutes: 'Walking time (minutes)',
  asRules: 'Standard',
  whichKind: 'Category',
  allKinds: count => `See all ${count} categories`,
  fewerKinds: 'Largest gaps only',
  days: 'Days of orders',
  elderPace: 'At an older person’s pace',
  asTable: 'Table',
  asMap: 'Map',
  estimated: 'There is no street map, so distances are straight lines.',
  streetsOf: day => `Streets as of ${day}.`,
  peopleOf: day => `Population as of ${day}.`,
  peopleUnknown: 'No population data yet',
  sayWhere: 'Import population',

  mapOf: 'Minutes on foot to the nearest one; the table says the same',
  upTo: minutes => `≤ ${minutes} min`,
  farther: 'Farther',
  notKnown: 'Unknown',
  isThere: 'Existing outlet',
  foundNone: 'Unmet demand',
  foundNoneAround: 'Unmet demand within about 1 km',
  casesHere: count => `Demand was unmet here ${times(count)}`,
  casesAround: count => `Demand was unmet within about 1 km ${times(count)}`,

  people: count => people(count),
  nobodyLives: 'No residents',
  nobodyKnows: 'Walking time unknown',
  noneNear: 'Out of reach',
  walk: minutes => `${minutes} min on foot`,
  nearest: name => `Nearest: ${name}`,
  alsoMissing: (kinds, more) => `Also missing here: ${kinds.join(', ')}${more > 0 ? ` and ${more} more` : ''}`,
  isIdle: 'Add a vacant space',
  idleSpace: 'Vacant space',
  spaceName: 'Name or address',
  squareMetres: 'Square metres',
  spaceIsKnown: 'Added. The next site search will include it.',
  asNeed: 'Record as a need',
  orders: count => `unmet ${times(count)}`,
  worst: kind => `${kind}: the largest gaps`,
  nobodyFar: kind => `${kind}: nobody is far from one`,

  failed: (count, days) =>
    count ? `Demand was unmet ${times(count)} in ${days} days` : `No failed orders in ${days} days`,
  remedies: {
    open_outlet: { what: 'No outlet nearby', helps: 'Open an outlet' },
    longer_hours: { what: 'Closed at the time', helps: 'Longer hours' },
    more_stock: { what: 'Sold out', helps: 'More stock' },
    more_hands: { what: 'Too busy', helps: 'More staff' },
    more_rooms: { what: 'Taken by others', helps: 'More shared rooms' },
  },
  hidden: count =>
    `${count === 1 ? '1 of them is' : `${grouped(count)} of them are`} in cells with fewer than 5. For privacy, they are shown only by squares of about 1 km.`,
  byWeek: 'By reason and week',

  next: kind => `${kind}: where to open the next one`,
  howMany: 'How many',
  find: 'Suggest sites',
  looking: 'Calculating',
  countProjects: 'Include planned projects',
  curve: shares =>
    `Who reaches one: ${shares.map((share, at) => (at ? `${share} with ${at} more` : `${share} now`)).join(', ')}`,
  startsFrom: (start, today) =>
    `The study starts from ${start} %, not from today's ${today} %: it counts planned projects, or the data has changed since it was made.`,
  goal: percent => `Goal ${percent} %`,
  oneMore: '1 more',
  moreReach: (count, more) => `${many(count, 'new outlet', 'new outlets')} would serve another ${people(more)}`,
  aim: 'Goal',
  aims: { reach: 'Reach the most people', walk: 'Shortest average walk' },
  nearer: count => `nearer for ${people(count)}`,
  walkLess: (count, before, after) =>
    `${many(count, 'more outlet cuts', 'more outlets cut')} the average walk from ${before} to ${after} min`,
  without: 'Remaining gaps',
  more: count => `+${grouped(count)}`,
  foundNoneNear: count => `Demand was unmet nearby ${times(count)}`,
  begin: 'Start',
  isProject: 'Started',
  projectTitle: (kind, place) => `${kind}, ${place}`,
  noneHelps: spaces =>
    `${many(spaces, 'vacant space was', 'vacant spaces were')} assessed, and none improves coverage. Tap the map to add another.`,
  isBest: 'This is the best possible choice.',
  belowBest: percent => `At most ${percent} % below the best possible.`,
  stillNone: (count, minutes) =>
    `Then ${people(count)} still ${count === 1 ? 'has' : 'have'} none within ${minutes} min.`,
  allReach: minutes => `Then everybody has one within ${minutes} min.`,
  for95: count => `${many(count, 'is', 'are')} enough for 95 % of the people.`,
  notFor95: 'All these spaces together do not reach 95 % of the people.',
  lookedAt: spaces => `${many(spaces, 'vacant space', 'vacant spaces')} assessed`,
  isEstimated: ', by straight-line distance',

  kind: 'Category',
  part: 'Area',
  cell: 'Cell',
  square: 'Square of about 1 km',
  cells: count => many(count, 'cell', 'cells'),
  where: 'Location',
  latitude: 'Latitude',
  longitude: 'Longitude',
  livingThere: 'People',
  state: 'Status',
  states: { served: 'Covered', far: 'Too far', unknown: 'Unknown' },
  overTime: kind => `Coverage by district: ${kind.toLowerCase()}`,
  reachedOver: (first, from, last, to) => `${from} % on ${first}, ${to} % on ${last}`,
  since: (change, day) => `${change > 0 ? '+' : '−'}${Math.abs(change)} points since ${day}`,
  noDistricts: 'Add a “district” column to the population file to see each district.',
  registerOf: day => `Register as of ${day}.`,
};
