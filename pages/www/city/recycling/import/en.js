/// English texts. The keys match those of zh.js.
import { many } from '../../../shared/texts/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  importList: 'Import a list',
  answers: {
    skip: 'Leave it out',
    once: 'Have one set of bins',
    each: 'Have a set of bins each',
  },
  changes: (added, changed, unchanged) => `${added} new, ${changed} changed, ${unchanged} unchanged`,
  newBins: (bins, sensors) => `New bins: ${bins}.${sensors ? ` Sensors: ${sensors}.` : ''} Nothing is retired.`,
  estimated: 'Missing weights and volumes are estimated from the names and fees. You can edit them afterwards.',
  importCount: {
    points: count => `Import ${many(count, 'point', 'points')}`,
    items: count => `Import ${many(count, 'item', 'items')}`,
  },
  columns: {
    points:
      'The list needs coordinates. Name, site number, material, number of bins, volume, schedule and sensor are optional.',
    items: 'The list needs a name and a fee. A second name, size, weight and volume are optional.',
  },
  kilograms: number => `${number} kg`,
  litres: number => `${number} L`,
  map: 'The listed points',
  whichMaterials: 'Which bins does a row without a material have?',
  whatIs: word => `What is “${word}”?`,
  newMaterial: family => `New material, family ${family}`,
  howOften: text => `How often is “${text}”?`,
  asMaterial: 'As its material',
  samePlace: 'Several rows at one place',
  network: 'Network of the sensors',
  withoutSensors: 'Import without sensors',
  isNew: 'New',
  load: (bins, perDay) =>
    `Bins: ${bins} · ${perDay ? `about ${perDay} a working day` : 'no schedule, so only a sensor sends a crew'}`,
  volume: 'Litres, if not listed',
  schedule: 'Schedule',
  noSchedule: 'No schedule',
  problems: {
    grid_unknown: 'The coordinates are in no known grid of this city. Export them as WGS 84.',
    too_large: 'One import takes 20,000 rows, 20,000 bins or 2,000 items. Split the file.',
  },
};
