/// English texts. The keys match those of zh.js.
/** @type {typeof import('./zh.js').default} */
export default {
  codes: 'My codes',
  alsoOffline: 'Available offline',
  courier: 'Give it to the courier on delivery',
  atStore: store => `Show it at ${store}`,
  aStore: 'the store',
  comesAt: (what, time) => `${what}, at ${time}`,
  locker: cell => `Locker ${cell}`,
  putIn: cell => `Drop off in locker ${cell}`,
  medicine: 'Medicine box',
  bin: name => `Bin at ${name}`,
  until: time => `Valid until ${time}`,
  from: time => `Valid from ${time}`,
  keypad: code => `Keypad, if any: ${code}`,
  look: 'Details',
  nothing: 'No active codes',
  nothingWhy: 'Your delivery, collection, locker and door codes appear here.',
  comma: ', ',
};
