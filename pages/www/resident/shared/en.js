/// English texts. The keys match those of zh.js.
import { many } from '../../shared/texts/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  tabs: { home: 'Home', orders: 'Orders', codes: 'My codes', me: 'Me' },
  tomorrow: 'Tomorrow',
  minutesLong: count => `${count} min`,
  hoursLong: count => `${count} h`,
  dayAtTime: (day, time) => `${day} ${time}`,
  daysLong: count => many(count, 'day', 'days'),
  walk: minutes => `${minutes} min walk`,
  older: 'Show more',
  lost: 'Reconnecting. This may be out of date.',
  nearMe: 'Use my location',
  whereAreYou: 'Turn on location to sort by distance',
  noPlace: 'Location unavailable. Sorted by name.',

  listen: 'Read aloud',
  silence: 'Stop reading',

  photo: 'Take a photo',
  photoNumber: number => `Photo ${number}`,
  removePhoto: number => `Remove photo ${number}`,
  sendingPhoto: 'Uploading photo',

  actingFor: name => `Acting for ${name}`,
  receipt: 'Receipt',
  another: 'Change',
};
